import KeyValue
import LabSuite
import ShardProtocol
import Shards

// `table` and `size` are private, so failure messages read them by reflection.

extension ShardContents {
  /// Returns the contents after these puts and deletes, each by a caller of its own.
  static func after(_ commands: StoreCommand...) -> ShardContents {
    var contents = ShardContents()
    for (command, caller) in zip(commands, 1...) {
      _ = contents.write(command, as: callID(caller, 1))
      contents.checkEffects(of: command, as: callID(caller, 1))
    }
    return contents
  }

  /// Checks that a put or a delete in a test's setup has updated every property.
  private func checkEffects(of command: StoreCommand, as call: CallID) {
    let event = "`write` with a \(command.value == nil ? "delete" : "put") of the key \(command.key)"
    checkSetup(store[command.key] == command.value, "Expected `store` to reflect \(event), but it does not.")
    let mirror = Mirror(reflecting: self)
    if let table = mirror.descendant("table") as? DuplicateTable {
      let reply = table.reply(to: call)
      checkSetup(
        reply == .done,
        """
        Expected `table` to have the reply "\(describe(ShardReply.done))" after \(event), but it has \
        \(reply.map { "\"\(describe($0))\"" } ?? "none").
        """)
    }
    if let size = mirror.descendant("size") as? Int {
      let expected = store.serialized.count
      checkSetup(size == expected, "Expected `size` to be \(expected) after \(event), but it is \(size).")
    }
  }

  /// Names the stored properties in which the contents differ from `other`, or returns nil if there are none.
  func differences(from other: ShardContents) -> String? {
    let names = zip(Mirror(reflecting: self).children, Mirror(reflecting: other).children)
      .filter { ($0.value as? AnyHashable) != ($1.value as? AnyHashable) }
      .compactMap { property, _ in property.label }
    return names.isEmpty ? nil : names.map { "`\($0)`" }.joined(separator: " and ")
  }
}
