import Foundation

/// The position of a value within the one that is being encoded.
struct EncodingContext {
  var audit: EncodingAudit
  /// The numbers of enclosing JSON containers and of enclosing values. A wrapper adds a value but no container.
  private var containers: Int32 = 0
  private var values: Int16 = 0
  /// Whether a null here would be mistaken for the nil of an enclosing optional.
  private(set) var isInsideOptional = false

  /// `JSONEncoder` has the same limit on containers, but checks it only after it has recursed through the whole value.
  private static var maxContainers: Int32 { 511 }
  /// Allows three values per container. Each takes up to 4 KiB of stack in a debug build.
  private static var maxValues: Int16 { 1600 }

  init(audit: EncodingAudit) { self.audit = audit }

  var insideOptional: Self {
    var context = self
    context.isInsideOptional = true
    return context
  }

  /// Returns the context within a new container. Creating a container cannot throw, so an error is only recorded.
  func nested(at path: @autoclosure () -> [any CodingKey]) -> Self {
    if containers == Self.maxContainers, audit.nestingError == nil { audit.nestingError = Self.tooDeep(at: path()) }
    var context = self
    context.containers = containers + 1
    context.isInsideOptional = false
    return context
  }

  /// Returns the context within a value, or throws before the recursion can overflow the stack.
  func enteringValue(at path: @autoclosure () -> [any CodingKey]) throws -> Self {
    guard containers <= Self.maxContainers, values < Self.maxValues else { throw Self.tooDeep(at: path()) }
    var context = self
    context.values += 1
    return context
  }

  private static func tooDeep(at path: [any CodingKey]) -> CodingFailure {
    CodingFailure("the value is nested more than \(maxContainers) levels deep", at: path)
  }
}

/// Collects the problems that are found while one value is encoded.
final class EncodingAudit {
  /// The parts that are lost unless a hand-written decoder restores them.
  private(set) var suspects: Set<CodingFailure> = []
  fileprivate(set) var nestingError: CodingFailure?
  /// The number of sets and dictionaries with several elements that were encoded in sorted order.
  var sortedCollections = 0
  private let isCommand: Bool

  init(isCommand: Bool = false) { self.isCommand = isCommand }

  func suspect(_ cause: String, at path: [any CodingKey]) { suspects.insert(CodingFailure(cause, at: path)) }

  func check<Value>(scalar: Value, at path: @autoclosure () -> [any CodingKey]) throws {
    if Value.self == Decimal.self, isCommand, (scalar as? Decimal)?.isNaN == true {
      throw CodingFailure(BareNaN.refusal, at: path())
    }
    guard Value.self == URL.self, let url = scalar as? URL else { return }
    if url.baseURL != nil {
      suspect("a relative URL would lose its base; use its `absoluteURL`", at: path())
    } else if url.relativeString.isEmpty {
      suspect("an empty URL cannot be decoded", at: path())
    }
  }
}
