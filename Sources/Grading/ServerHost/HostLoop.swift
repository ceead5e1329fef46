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

/// Serves calls until the input is closed, and then exits. Returns immediately unless the last command-line argument is
/// `kind`.
///
/// Calls arrive on standard input, and responses go to standard output. Anything that the hosted code prints is
/// redirected to standard error.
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
        fatalError("received a malformed call: \(error)")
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
