import Console
import Foundation

/// The `editing` setting in the manifest, which makes a lab's files a target that editors can build and test.
///
/// It cannot be a file of its own, because SwiftPM evaluates a manifest again only if its text changes.
package enum EditedLab {
  private static let manifest = "Package.swift"
  private static let declaration = "let editing: (lesson: Int, isOpen: Bool)? = "

  /// The setting's value as Swift code; nil if the manifest has no such setting.
  package static func value(in manifest: String) -> String? {
    manifest.lines.first { $0.hasPrefix(declaration) }.map { String($0.dropFirst(declaration.count)) }
  }

  /// Returns the manifest with another value. Nil selects no lab.
  package static func setting(_ value: String?, in manifest: String) -> String {
    guard let old = self.value(in: manifest) else { return manifest }
    return manifest.replacingOccurrences(of: declaration + old, with: declaration + (value ?? "nil"))
  }

  package static func isSelected(in checkout: Checkout) -> Bool {
    (try? checkout.text(of: manifest)).flatMap(value)?.hasPrefix("nil") == false
  }

  /// Selects a lab in its current form, or none. The rest of the file stays as it is, including its line endings.
  package static func select(_ lesson: Lesson?, in checkout: Checkout) throws {
    let text = String(decoding: try checkout.bytes(of: manifest), as: UTF8.self)
    guard value(in: text) != nil else {
      throw CommandError.environment("\(manifest) lacks the line `\(declaration)nil`; restore or update that file")
    }
    let new = setting(lesson.map { "(lesson: \($0.number), isOpen: \(checkout.form(of: $0) == .open))" }, in: text)
    if new != text { try checkout.write(new, to: manifest) }
  }
}
