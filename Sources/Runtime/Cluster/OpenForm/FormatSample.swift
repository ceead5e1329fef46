import KeyValue
import Vocabulary

/// Runs a fixed script on a journal and a service in memory. `Server` wraps a `SampleLog`, and runs a `RedisStore`.
struct FormatSample<Server: RaftServer> {
  private var server: Server
  private var files: [String: [UInt8]]

  /// The first key is stored in a snapshot, and the second in the log.
  private static var keys: [String] { ["snapshot", "log"] }

  /// Returns the files that the script writes, together with the state that they should contain.
  static func written() throws(BootFailure) -> DiskImage {
    var run = try FormatSample(from: [:])
    run.execute(.put(keys[0], [1]))
    if let (last, data) = run.server.stateMachineSnapshot { run.perform(run.server.compact(through: last, data).1) }
    run.perform(run.server.timerFired(.heartbeat))
    run.execute(.put(keys[1], [1]))
    return DiskImage(savedState: run.server.persistent, files: run.files)
  }

  /// Throws unless `Server` recovers the state and the keys of a sample, whichever code wrote it.
  static func check(_ sample: DiskImage) throws(BootFailure) {
    var run = try FormatSample(from: sample.files)
    guard run.server.persistent == sample.savedState else {
      throw BootFailure("the journal (lab 3) does not recover the same term, vote, snapshot and entries")
    }
    for key in keys where run.execute(.get(key)) != .done(StoreResult.value([1]).bytes) {
      throw BootFailure("the service (lab 6) does not recover a key from the \(key)")
    }
  }

  private init(from files: [String: [UInt8]]) throws(BootFailure) {
    let configuration = Configuration(voters: [2], learners: [5, 7])
    let (server, effects) = try Server.boot(2, in: configuration, settings: Settings(), from: DiskImage(files: files))
    self.server = server
    self.files = files
    perform(effects)
  }

  /// Executes a command in a new session.
  @discardableResult
  private mutating func execute(_ command: StoreCommand) -> Response.Answer? {
    guard case .opened(let session)? = perform(server.receive(Request(number: 1, .open), from: 1)) else { return nil }
    return perform(server.receive(Request(number: 2, .command(command.bytes, in: session)), from: 1))
  }

  /// Performs the writes, and returns the response if there is one.
  @discardableResult
  private mutating func perform(_ effects: [Effect]) -> Response.Answer? {
    for case .write(let write) in effects { write.apply(to: &files) }
    for case .respond(let response, _) in effects { return response.answer }
    return nil
  }
}
