import Vocabulary

/// The kind and the fields of a recorded message, event or effect. The viewer draws these, and only displays the text.
package struct RecordData: Hashable, Sendable {
  /// A named value.
  package struct Field: Hashable, Sendable {
    enum Value: Hashable, Sendable {
      case number(UInt64)
      case text(String)
      case flag(Bool)
      case servers(ServerSet)
    }

    let name: String
    let value: Value

    package static func number(_ name: String, _ number: some BinaryInteger) -> Field {
      Field(name: name, value: .number(UInt64(clamping: number)))
    }

    package static func text(_ name: String, _ text: String) -> Field { Field(name: name, value: .text(text)) }

    static func flag(_ name: String, _ flag: Bool) -> Field { Field(name: name, value: .flag(flag)) }

    static func servers(_ name: String, _ servers: ServerSet) -> Field { Field(name: name, value: .servers(servers)) }
  }

  let kind: String
  var fields: [Field]
  /// A few characters to display on a message. Empty for a plain symbol.
  package let label: String
  let isRefusal: Bool

  package init(_ kind: String, _ fields: [Field] = [], label: String = "", isRefusal: Bool = false) {
    self.kind = kind
    self.fields = fields
    self.label = label
    self.isRefusal = isRefusal
  }
}

/// A call on the timeline of a history that is not linearizable.
package struct TimelineCall: Hashable, Sendable {
  /// The client's number.
  package let client: Int
  /// The command and its result.
  package let text: String
  /// The positions of the call's start and end among those of all calls on the timeline.
  package let span: ClosedRange<Int>
  package let isPending: Bool
  package let isInConflict: Bool

  package init(client: Int, text: String, span: ClosedRange<Int>, isPending: Bool, isInConflict: Bool) {
    self.client = client
    self.text = text
    self.span = span
    self.isPending = isPending
    self.isInConflict = isInConflict
  }

  var fields: [RecordData.Field] {
    [
      .text("by", "C\(client)"), .text("text", text), .number("start", span.lowerBound),
      .number("end", span.upperBound), .flag("pending", isPending), .flag("conflict", isInConflict),
    ]
  }
}
