/// A reference-counted handle to a server or client in another process. When the last proxy or probe releases it, its
/// number becomes available for reuse. The process is not notified, and keeps the value until it is overwritten.
final class RemoteHandle: Sendable {
  let process: ServerProcess
  /// The number that identifies the value in calls. The judge allocates it, never the untrusted process.
  let number: Int

  /// Reserves a number for a value that a later call creates or copies.
  init(in process: ServerProcess) {
    self.process = process
    number = process.allocateNumber()
  }

  deinit { process.release(number) }
}
