import Bytes
import Foundation

extension ReplicatedStateMachine {
  /// Takes a snapshot, and checks that it can be restored.
  ///
  /// - Returns: the snapshot, and whether it is canonical. Two canonical snapshots differ only if their states do.
  /// - Throws: `Undecodable` if the snapshot cannot be taken or restored, or if it restores a different state.
  package func checkedSnapshot() throws(Undecodable) -> (bytes: [UInt8], isCanonical: Bool) {
    let check = try SnapshotCheck(self)
    return (check.bytes, try check.isCanonical())
  }
}

/// A snapshot that has been restored once, without evidence of a loss.
///
/// The check compares snapshots, because the states may differ in a cache. It therefore cannot detect a property that
/// is never encoded. Snapshots may in turn differ in hash order, so only a reproducible difference counts.
package struct SnapshotCheck<Machine: ReplicatedStateMachine> {
  let bytes: [UInt8]
  /// The restored state and the audit of its encoding, if that is the library's JSON and equals the snapshot.
  private var reproduction: (state: Machine, audit: EncodingAudit)?

  /// A set of two elements keeps its order in half of all copies, so it takes many to rule out hash order. That is
  /// affordable only for a small snapshot.
  private var isSmall: Bool { bytes.count <= 16 << 10 }
  private var trials: Int { isSmall ? 24 : 3 }

  package init(_ original: Machine) throws(Undecodable) {
    bytes = try Self.snapshot(of: original)
    let restored = try Self.restore(bytes)
    let audit = EncodingAudit()
    let json = (restored as? any Encodable).flatMap { try? CanonicalJSON.encode($0, audit: audit) }
    guard json != bytes else {
      reproduction = (restored, audit)
      return
    }
    let second = try Self.snapshot(of: restored)
    guard second != bytes, try differsReproducibly(second, from: original, isJSON: json == second) else { return }
    let names = zip(Mirror(reflecting: original).children, Mirror(reflecting: restored).children)
      .filter { $0.label != $1.label || fingerprint(of: $0.value) != fingerprint(of: $1.value) }.compactMap(\.0.label)
    guard json == second || fingerprint(of: original) != fingerprint(of: restored) else { return }
    let location = names.isEmpty ? "" : " (in \(names.joined(separator: ", ").truncated(to: 100)))"
    throw Undecodable("the restored state differs from the original\(location); decode everything that is encoded")
  }

  /// Only the library's JSON can be canonical. Another format may be stable in this process, yet differ in the next.
  fileprivate func isCanonical() throws(Undecodable) -> Bool {
    guard let (state, audit) = reproduction else { return false }
    // A hand-written `encode(to:)` can still leak hash order, as with `Array(set)`. Counting misses a temporary set.
    if isSmall { return try allRestoredSnapshots { $0 == bytes } }
    return unorderedCollections(in: state) == audit.sortedCollections
  }

  /// Whether the restored state's snapshot differs in a way that neither hash order nor a timestamp explains.
  private func differsReproducibly(_ second: [UInt8], from original: Machine, isJSON: Bool) throws(Undecodable) -> Bool
  {
    let before = histogram(of: bytes)
    let after = histogram(of: second)
    if before == after {
      guard isJSON, isSmall, trimmingZeros(bytes) != trimmingZeros(second) else { return false }
      return try allRestoredSnapshots { $0 == second }
    }
    guard try allRestoredSnapshots(satisfy: { histogram(of: $0) == after }) else { return false }
    return try histogram(of: Self.snapshot(of: original)) == before
  }

  private func allRestoredSnapshots(satisfy condition: ([UInt8]) -> Bool) throws(Undecodable) -> Bool {
    // Hash order depends on a collection's address, so the copies must not reuse each other's memory.
    var copies: [Machine] = []
    defer { withExtendedLifetime(copies) {} }
    for trial in 0..<trials {
      copies.append(try Self.restore(bytes))
      guard condition(try Self.snapshot(of: copies[trial])) else { return false }
    }
    return true
  }

  private static func snapshot(of machine: Machine) throws(Undecodable) -> [UInt8] {
    do { return try machine.snapshot() } catch { throw failure("the state cannot be encoded", error) }
  }

  private static func restore(_ bytes: [UInt8]) throws(Undecodable) -> Machine {
    do { return try Machine(snapshot: bytes) } catch { throw failure("the snapshot cannot be restored", error) }
  }

  private static func failure(_ summary: String, _ error: any Error) -> Undecodable {
    Undecodable("\(summary): \(CanonicalJSON.explanation(of: error).truncated(to: 240))")
  }
}

/// Counts each byte value. Reordering the elements of a snapshot does not change the counts, in text or in binary.
private func histogram(of bytes: [UInt8]) -> [Int] {
  let isText = String(validating: bytes, as: UTF8.self) != nil && !bytes.contains(0)
  return (isText ? trimmingZeros(bytes) : bytes).reduce(into: Array(repeating: 0, count: 256)) { $0[Int($1)] += 1 }
}

/// Removes trailing zeros from the fractions in JSON, because a `Decimal` written as 1.50 is restored as 1.5.
private func trimmingZeros(_ bytes: [UInt8]) -> [UInt8] {
  let zero = UInt8(ascii: "0")
  let point = UInt8(ascii: ".")
  var result: [UInt8] = []
  var isInFraction = false
  for byte in bytes + [0] {
    if byte < zero || byte > zero + 9 {
      while isInFraction, result.last == zero { result.removeLast() }
      if isInFraction, result.last == point { result.removeLast() }
      isInFraction = byte == point
    }
    result.append(byte)
  }
  return result.dropLast()
}

/// Counts the sets and dictionaries in a value that have several elements. Returns nil if it contains an object, whose
/// properties another thread may be using.
private func unorderedCollections(in value: Any) -> Int? {
  if isJSONScalar(type(of: value)) || type(of: value) == [UInt8].self { return 0 }
  if type(of: value) is AnyClass { return nil }
  let mirror = Mirror(reflecting: value)
  var count = [.set, .dictionary].contains(mirror.displayStyle) && mirror.children.count > 1 ? 1 : 0
  for child in mirror.children {
    guard let nested = unorderedCollections(in: child.value) else { return nil }
    count += nested
  }
  return count
}

/// Hashes a value by reflection, ignoring the order of sets and dictionaries.
private func fingerprint(of value: Any, maxDepth: Int = 100) -> Int {
  let type = type(of: value)
  if isJSONScalar(type), let scalar = value as? any Hashable { return scalar.hashValue }
  // An object may be in use on another thread, so its properties must not be read.
  if type is AnyClass { return ObjectIdentifier(value as AnyObject).hashValue }
  guard maxDepth > 0 else { return 0 }
  let mirror = Mirror(reflecting: value)
  guard !mirror.children.isEmpty else { return "\(value)".hashValue }
  let isOrdered = mirror.displayStyle != .set && mirror.displayStyle != .dictionary
  return mirror.children.enumerated().reduce(0) { sum, part in
    let child = fingerprint(of: part.element.value, maxDepth: maxDepth - 1)
    return sum &+ [isOrdered ? part.offset : 0, part.element.label.hashValue, child].hashValue
  }
}
