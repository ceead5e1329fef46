import Bytes
import Cluster
import Reads

/// Adapts a `ReplicatedStateMachine` to the lessons' state machine protocol, whose commands and results are bytes.
package struct TypedMachine<Machine: ReplicatedStateMachine>: ReadableMachine {
  package private(set) var machine = Machine()
  /// The position of the last command. Unlike the log index, it skips no-ops, sessions and duplicates.
  private var position = 0
  package private(set) var fatalErrorMessage: String?

  package init() {}

  // MARK: Calls

  package func validationError(for command: [UInt8]) -> String? {
    do throws(Undecodable) {
      _ = try commands(in: CallBatch(decoding: command))
      return nil
    } catch {
      return error.description
    }
  }

  /// Executes batches until one cannot be decoded. Another server may have executed that one, so this server stops.
  package mutating func apply(_ batches: [[UInt8]]) -> [[UInt8]] {
    var responses: [[UInt8]] = []
    do throws(Undecodable) {
      for bytes in batches {
        let commands = try commands(in: CallBatch(decoding: bytes))
        responses.append(read(bytes) ?? execute(commands))
      }
    } catch {
      fatalErrorMessage = "\(error). Run a version of the service that understands this command"
    }
    return responses
  }

  private func commands(in batch: CallBatch) throws(Undecodable) -> [Machine.Command?] {
    guard batch.kind == .commands else { return [] }
    return try batch.calls.map { (json) throws(Undecodable) in
      json.isEmpty ? .none : .some(try CanonicalJSON.decode(json) as Machine.Command)
    }
  }

  /// Executes every command, even if the response is full, so that the state never depends on the sizes of results.
  private mutating func execute(_ commands: [Machine.Command?]) -> [UInt8] {
    var space = 2 * CallBatch.maxResultSize
    let results = commands.map { command -> [UInt8] in
      guard let command else { return [] }
      position += 1
      var result = CallResult(encoding: machine.apply(command, at: position)).bytes
      if result.count > max(space, 1024) {
        result = CallResult.unavailable("the results of the commands in its batch exceed 32 MiB").bytes
      }
      space -= result.count
      return result
    }
    return Batch(results).bytes
  }

  /// Answers queries until the response is full. The client sends the others again.
  package func read(_ command: [UInt8]) -> [UInt8]? {
    guard command.first == CallBatch.Kind.queries.rawValue, let batch = try? CallBatch(decoding: command) else {
      return nil
    }
    var (results, size) = ([[UInt8]](), 0)
    for json in batch.calls where size < CallBatch.fullSize {
      let result = json.isEmpty ? [] : answer(json).bytes
      results.append(result)
      size += result.count
    }
    return Batch(results).bytes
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

  package var serialized: [UInt8] {
    var bytes = Self.signature
    bytes.append(number: Int64(position))
    do {
      return try bytes + machine.snapshot()
    } catch {
      // The server would replace its log with whatever this returns.
      fatalError("cannot take a snapshot of \(Machine.self): \(CanonicalJSON.explanation(of: error))")
    }
  }

  package init(serialized bytes: [UInt8]) throws(Undecodable) {
    guard bytes.starts(with: Self.signature) else { throw Undecodable("it is not a snapshot in the format RaftApp1") }
    var reader = ByteReader(bytes.dropFirst(Self.signature.count))
    position = Int(try reader.number() as Int64)
    do {
      machine = try Machine(snapshot: reader.remainder())
    } catch {
      throw Undecodable(CanonicalJSON.explanation(of: error))
    }
  }

  package static func == (one: Self, other: Self) -> Bool {
    one.fatalErrorMessage == other.fatalErrorMessage && one.serialized == other.serialized
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(position) }
}
