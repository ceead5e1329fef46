/// A client's invocation or completion of an operation.
struct Event {
  enum Kind: String {
    case invoke
    /// The operation took effect.
    case ok
    /// The operation did not take place.
    case fail
    /// The operation may take effect at any later time, or never.
    case info
  }

  enum Function: String {
    case read, write, cas
    case get, put, append

    var isForRegister: Bool { self == .read || self == .write || self == .cas }
  }

  /// The fields of an entry in any format, before validation. A missing field is nil.
  struct Fields {
    var process: EDN?
    var type: EDN?
    var function: EDN?
    var key: EDN?
    var value: EDN?
    var error: EDN?
  }

  let line: Int
  /// An integer, or the name of the client.
  let process: EDN
  let kind: Kind
  let function: Function
  let key: EDN
  /// Nil if the entry has no `:value`.
  let value: EDN?
  let error: EDN

  /// Returns nil for an entry that isn't part of a client operation, such as a nemesis event or a log message.
  init?(_ fields: Fields, line: Int) throws(LineError) {
    guard fields.isFromClient else { return nil }
    guard let process = fields.process, let type = fields.type, let name = fields.function else {
      let missing = if fields.process == nil { ":process" } else if fields.type == nil { ":type" } else { ":f" }
      throw LineError("\(missing) is missing; an operation needs :process, :type and :f")
    }
    guard process.isProcessNumber || process.isProcessName else {
      throw LineError("the process is \(process); expected an integer, or a keyword such as :nemesis")
    }
    guard let kind = Kind(type) else {
      throw LineError("the type is \(type); expected :invoke, :ok, :fail or :info")
    }
    guard let function = Function(name) else { throw Self.unsupported(name) }
    self.line = line
    self.process = process
    self.kind = kind
    self.function = function
    key = fields.key ?? .nil
    value = fields.value
    error = fields.error ?? .nil
  }

  static func unsupported(_ function: EDN) -> LineError {
    LineError(
      "the function \(function) is not supported; only registers (:read, :write, :cas) and key-value stores "
        + "(:get, :put, :append) can be checked")
  }
}

extension Event.Fields {
  /// Whether the entry must be a valid client event. Damaged entries count, so that they are reported.
  fileprivate var isFromClient: Bool {
    if type == .keyword("log") || type == .keyword("sleep") { return false }
    guard let process, process.isProcessName else {
      if case .integer(..<0)? = process, !isOperation { return false }
      return true
    }
    return isOperation && !isFromNemesis
  }

  var isFromNemesis: Bool { process == .keyword("nemesis") || process == .string(Array("nemesis".utf8)) }

  private var isOperation: Bool { Event.Kind(type) != nil && Event.Function(function) != nil }

  /// Whether this could be a status message, which Knossos allows from any process, or from none.
  var isAnnotation: Bool { Event.Kind(type) == .info && function?.keyword != nil && Event.Function(function) == nil }
}

extension Event.Kind {
  init?(_ value: EDN?) { self.init(rawValue: value?.keyword ?? "") }
}

extension Event.Function {
  init?(_ value: EDN?) { self.init(rawValue: value?.keyword ?? "") }
}

extension EDN {
  var isProcessNumber: Bool {
    if case .integer = self { true } else { false }
  }

  /// A quoted number is a mistake, and a type or a function in this position means that columns were lost.
  var isProcessName: Bool {
    switch self {
    case .keyword: Event.Kind(self) == nil && Event.Function(self) == nil
    case .string(let bytes): Int(String(decoding: bytes, as: UTF8.self)) == nil
    default: false
    }
  }
}
