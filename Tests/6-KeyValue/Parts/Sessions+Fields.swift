import KeyValue
import LabSuite
import Vocabulary

// The session table is private, and its lookup is the student's code, so failure messages read it by reflection.

extension Sessions {
  /// The names and values of the table's fields, in the order of the snapshot format.
  var fields: [(name: String, value: String)] {
    let table = Mirror(reflecting: self).descendant("sessions") as? [Index: Any] ?? [:]
    let sessions = table.sorted { $0.key < $1.key }
    var fields = [("`limits`", limits.summary), ("the log time", "\(time)")]
    fields.append(("the list of sessions", "\(sessions.map(\.key))"))
    for (id, session) in sessions {
      for case (let label?, let value) in Mirror(reflecting: session).children {
        fields.append(("`\(label)` of session \(id)", (value as? [UInt8])?.description ?? "\(value)"))
      }
    }
    return fields
  }

  /// Returns the value of one of `fields`.
  func value(of name: String) -> String { fields.first { $0.name == name }?.value ?? "missing" }

  /// Checks that a test's setup has given these values to some of `fields`.
  func checkFields(_ expected: KeyValuePairs<String, Any>, after calls: String) {
    for (name, expectedValue) in expected {
      let found = value(of: name)
      let text = (expectedValue as? SessionLimits)?.summary ?? "\(expectedValue)"
      checkSetup(found == text, "Expected \(name) to be \(text) after \(calls), but it is \(found).")
    }
  }
}

extension SessionLimits {
  /// Describes the limits for a failure message.
  var summary: String { "\(count) sessions that last \(lifetime) and cache up to \(resultSize) bytes" }
}
