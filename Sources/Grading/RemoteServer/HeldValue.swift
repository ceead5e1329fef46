/// A server or a client in another process, as long as a copy of its stand-in needs it.
final class HeldValue: Sendable {
  let process: ServerProcess
  /// Its number in the process.
  let number: Int

  /// A place for one that is yet to be made or copied.
  init(in process: ServerProcess) {
    self.process = process
    number = process.takeNumber()
  }

  deinit { process.release(number) }
}
