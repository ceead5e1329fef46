import Bytes
import Cluster
import Reads

/// Adapts a `ReplicatedStateMachine` to the lessons' state machine protocol, whose commands and results are bytes.
package struct TypedMachine<Machine: ReplicatedStateMachine>: ReadableMachine {
  package private(set) var machine = Machine()
  /// The position of the last command. Unlike the log index, it skips no-ops, sessions and duplicates.
  private(set) var position = 0
  package private(set) var fatalErrorMessage: String?

  package init() {}

  /// Starts from a recorded initial state.
  init(initialState: [UInt8]) throws(Undecodable) { machine = try Self.restore(initialState) }

  // MARK: Whole batches

  package func validationError(for command: [UInt8]) -> String? {
    do throws(Undecodable) {
      var progress = BatchProgress(try CallBatch(decoding: command))
      if progress.kind == .commands { _ = try Self.validate(&progress, until: nil) }
      return nil
    } catch {
      return error.description
    }
  }

  /// Executes batches until one cannot be decoded.
  package mutating func apply(_ batches: [[UInt8]]) -> [[UInt8]] {
    var responses: [[UInt8]] = []
    for bytes in batches {
      guard var progress = begin(bytes), execute(&progress, until: nil) else { break }
      responses.append(progress.response)
    }
    return responses
  }

  package func read(_ command: [UInt8]) -> [UInt8]? {
    guard let batch = try? CallBatch(decoding: command), batch.kind == .queries else { return nil }
    var progress = BatchProgress(batch)
    answer(&progress, until: nil)
    return progress.response
  }

  // MARK: Steps

  /// Decodes commands until the deadline, but at least one. Returns whether all of them are known to be valid.
  static func validate(_ progress: inout BatchProgress, until deadline: MonotonicInstant?) throws(Undecodable) -> Bool {
    try progress.advance(until: deadline) { json throws(Undecodable) in
      _ = try CanonicalJSON.decodeCommand(json) as Machine.Command
      return []
    }
  }

  /// Begins a command from the log: a batch, or a restore's minimum position. Returns nil after a fatal error.
  mutating func begin(_ command: [UInt8]) -> BatchProgress? {
    do throws(Undecodable) {
      guard command.first == TypedFormat.minPositionTag else { return BatchProgress(try CallBatch(decoding: command)) }
      var reader = ByteReader(command.dropFirst())
      position = max(position + 1, Int(try reader.number() as Int64)) - 1
      return BatchProgress(CallBatch(.commands, []))
    } catch {
      fail(error)
      return nil
    }
  }

  /// Executes calls until the deadline, but at least one. Returns whether the batch is finished.
  ///
  /// It executes every command even if the response is full, so that the state never depends on the sizes of results.
  mutating func execute(_ progress: inout BatchProgress, until deadline: MonotonicInstant?) -> Bool {
    guard progress.kind == .commands else { return answer(&progress, until: deadline) }
    do throws(Undecodable) {
      return try progress.advance(until: deadline) { json throws(Undecodable) in
        let command: Machine.Command = try CanonicalJSON.decodeCommand(json)
        position += 1
        return CallResult(encoding: machine.apply(command, at: position)).bytes
      }
    } catch {
      fail(error)
      return false
    }
  }

  /// Another server may have executed a command that this one cannot decode, so this one must stop.
  private mutating func fail(_ error: Undecodable) {
    fatalErrorMessage = "\(error). Run a version of the service that understands this command"
  }

  /// Answers queries until the deadline, but at least one. Returns whether the batch is finished.
  @discardableResult
  func answer(_ progress: inout BatchProgress, until deadline: MonotonicInstant?) -> Bool {
    progress.advance(until: deadline) { answer($0).bytes }
  }

  private func answer(_ json: [UInt8]) -> CallResult {
    do throws(Undecodable) {
      return CallResult(encoding: machine.answer(try CanonicalJSON.decode(json)))
    } catch {
      return .unavailable(error.description)
    }
  }

  // MARK: Snapshots

  /// The number of bytes before the state machine's own snapshot.
  package static var headerSize: Int { signature.count + 8 }
  private static var signature: [UInt8] { Array("RaftApp1".utf8) }

  /// The bytes before the state machine's own snapshot.
  var header: [UInt8] {
    var bytes = Self.signature
    bytes.append(number: Int64(position))
    return bytes
  }

  /// The snapshot of a simulated server, or no bytes, which cannot be restored, if the state cannot be encoded. A real
  /// server uses `TypedServer.checkedSnapshot`.
  package var serialized: [UInt8] { (try? header + machine.snapshot()) ?? [] }

  package init(serialized bytes: [UInt8]) throws(Undecodable) {
    guard bytes.starts(with: Self.signature) else { throw Undecodable("it is not a snapshot in the format RaftApp1") }
    var reader = ByteReader(bytes.dropFirst(Self.signature.count))
    position = Int(try reader.number() as Int64)
    machine = try Self.restore(reader.remainder())
  }

  private static func restore(_ snapshot: [UInt8]) throws(Undecodable) -> Machine {
    do { return try Machine(snapshot: snapshot) } catch { throw Undecodable(CanonicalJSON.explanation(of: error)) }
  }

  package static func == (one: Self, other: Self) -> Bool {
    one.fatalErrorMessage == other.fatalErrorMessage && one.serialized == other.serialized
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(position) }
}
