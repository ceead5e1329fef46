/// The reason why a file that a user supplied cannot be read. The reason is a clause that follows the file's name.
package struct Unreadable: Error, Equatable {
  package let reason: String

  package init(_ reason: String) { self.reason = reason }

  /// The file violates its format.
  package static func damaged(_ detail: String) -> Unreadable { Unreadable("it is damaged (\(detail))") }

  /// The file exceeds a size limit.
  package static func tooLarge(limit: Int) -> Unreadable {
    Unreadable("it is too large (the limit is \(formattedSize(limit)))")
  }
}

/// Formats a size in MiB or KiB if it is a whole number of them, and otherwise in bytes.
private func formattedSize(_ count: Int) -> String {
  if count >= 1 << 20, count % (1 << 20) == 0 { return "\(count >> 20) MiB" }
  if count >= 1 << 10, count % (1 << 10) == 0 { return "\(count >> 10) KiB" }
  return counted(count, "byte")
}
