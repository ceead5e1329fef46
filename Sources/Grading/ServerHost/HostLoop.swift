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
/// `typeName`. Calls come from the trusted judge, so one that cannot be decoded or executed is a fatal error.
///
/// Calls arrive on standard input, and responses go to standard output. Both pipes are moved to new file descriptors,
/// and anything that the hosted code prints is redirected to standard error. This keeps a stray `print` from corrupting
/// the protocol, but does not keep the hosted code from using the pipes deliberately.
func serveCalls(
  forType typeName: String, _ handler: (ArraySlice<UInt8>, inout [UInt8]) throws(Undecodable) -> Void
) {
  guard CommandLine.arguments.last == typeName else { return }
  var pipe = FramePipe(input: dup(0), output: dup(1))
  dup2(open("/dev/null", O_RDONLY), 0)
  dup2(2, 1)
  while let call = try? pipe.receive() {
    let isSent = pipe.send { bytes in
      guard !call.isEmpty else { return encodeReachedHoles(into: &bytes) }
      do throws(Undecodable) {
        try handler(call, &bytes)
      } catch {
        fatalError("received a malformed call: \(error)")
      }
    }
    guard isSent else { break }
  }
  exit(0)
}

/// Responds to an empty frame with the holes that were reached since the previous one.
private func encodeReachedHoles(into bytes: inout [UInt8]) {
  HoleList(names: Holes.reached).encode(into: &bytes)
  Holes.forget()
}
