import Foundation

/// A mistake that `simulate` found.
public struct SimulationFailure: Error, Hashable, CustomStringConvertible, LocalizedError {
  /// What went wrong.
  public enum Kind: Hashable, Sendable {
    /// The same calls gave different results or states.
    case nondeterminism
    /// A snapshot is incomplete, cannot be written or read, or differs between equal states.
    case snapshot
    /// A query gave a wrong answer.
    case query
    /// The postcondition was false.
    case postcondition
    /// A generated call is unusable, or made the state machine fail.
    case workload
    /// The cluster misbehaved, although no mistake was found in the state machine.
    case cluster
  }

  /// What went wrong.
  public let kind: Kind
  /// The seed of the failing run.
  public let seed: UInt64
  /// The mistake, the differing states or results, what to do, and how to repeat the run.
  public let description: String

  /// The same text as `description`.
  public var errorDescription: String? { description }

  /// Runs one seed's checks.
  static func attribute(to seed: UInt64, _ checks: () throws(CheckFailure) -> Void) throws(SimulationFailure) {
    do { try checks() } catch {
      let replay = "The seed is \(seed). To repeat only this run, pass `seeds: \(seed)...\(seed)`."
      throw SimulationFailure(kind: error.kind, seed: seed, description: "\(error.text)\n\(replay)")
    }
  }
}

/// A failure that does not know its seed yet.
struct CheckFailure: Error {
  /// Labelled values, such as two differing results.
  typealias Evidence = [(label: String, value: String)]

  let kind: SimulationFailure.Kind
  let text: String

  init(_ kind: SimulationFailure.Kind, _ summary: String, _ evidence: Evidence = [], advice: String? = nil) {
    self.kind = kind
    let width = evidence.map(\.label.count).max() ?? 0
    let lines = evidence.map { "  \($0):\(String(repeating: " ", count: width - $0.count)) \($1)" }
    text = ([summary] + lines + [advice].compactMap(\.self)).joined(separator: "\n")
  }
}
