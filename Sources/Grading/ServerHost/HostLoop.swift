import Bytes
import Holes
import Wire

#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// Answers calls until there are no more, if the last word of the command line is the name of this kind of value. Then
/// the process ends.
///
/// The calls come through the standard input, and the answers go to the standard output. What the values print goes to
/// the standard error.
func answerCalls(
  toKind kind: String, _ answer: (ArraySlice<UInt8>, inout [UInt8]) throws(Undecodable) -> Void
) {
  guard CommandLine.arguments.last == kind else { return }
  var pipe = FramePipe(input: dup(0), output: dup(1))
  dup2(open("/dev/null", O_RDONLY), 0)
  dup2(2, 1)
  while let call = try? pipe.receive() {
    let isSent = pipe.send { bytes in
      guard !call.isEmpty else { return nameHoles(into: &bytes) }
      do throws(Undecodable) {
        try answer(call, &bytes)
      } catch {
        fatalError("a call makes no sense: \(error)")
      }
    }
    guard isSent else { break }
  }
  exit(0)
}

private func nameHoles(into bytes: inout [UInt8]) {
  HoleList(names: Holes.reached).encode(into: &bytes)
  Holes.forget()
}
