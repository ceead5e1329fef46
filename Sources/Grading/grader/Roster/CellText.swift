import Console
import Foundation

/// The forms in which headings and cells are compared.
extension StringProtocol {
  /// The runs of letters and digits, without case and accents.
  var words: [String] {
    let isASCII = utf8.allSatisfy { $0 < 0x80 }
    let options: String.CompareOptions = [.caseInsensitive, .diacriticInsensitive, .widthInsensitive]
    let folded = isASCII ? lowercased() : folding(options: options, locale: nil)
    return folded.split { !$0.isLetter && !$0.isNumber }.map(String.init)
  }

  /// The words, joined. Canvas writes "Doe, Jane" as `doejane`.
  var key: String { words.joined() }

  /// The key of an identifier that a spreadsheet may have treated as a number: `0012001`, `12001` and `12,001.00` are
  /// the same.
  var identifierKey: String {
    let text = trimmed
    let decimals = [".0", ".00", ",0", ",00"].first(where: text.hasSuffix) ?? ""
    let digits = text.dropLast(decimals.count).key
    guard digits.isDigits else { return key }
    // Drop leading zeros, but keep the last digit.
    return String(digits.dropLast().drop { $0 == "0" } + digits.suffix(1))
  }

  var isDigits: Bool { !isEmpty && utf8.allSatisfy { (0x30...0x39).contains($0) } }

  /// The number in a cell, with a decimal point or a decimal comma. If it has both, the first groups thousands.
  var number: Double? {
    var text = precomposedStringWithCompatibilityMapping.filter { !$0.isWhitespace }
    if text.contains("."), text.contains(","), let grouping = text.first(where: ".,".contains) {
      text.removeAll { $0 == grouping }
    }
    guard text.allSatisfy("0123456789.,-+eE".contains) else { return nil }
    return Double(text.replacing(",", with: ".")).flatMap { $0.isFinite ? $0 : nil }
  }

  /// Whether a number such as `1,440` means different things in different locales.
  var mayGroupThousands: Bool { trimmed.wholeMatch(of: /[1-9]\d{0,2}[.,]\d{3}/) != nil }

  /// Whether a cell is empty, or holds something that people write instead of leaving it empty.
  var isPlaceholder: Bool { ["", "none", "na", "nan", "null", "nil", "no", "false"].contains(key) }

  /// Whether a cell is a placeholder that cannot stand for a value, as `?`, a tick or `#N/A` can.
  var isBlank: Bool { isPlaceholder && allSatisfy { $0.isLetter || $0.isWhitespace || "-–—./".contains($0) } }

  /// The key of a group's name. Groups 1.1 and 11 are different.
  var groupKey: String {
    words.reduce("") { key, word in
      let joinsNumbers = key.last?.isNumber == true && word.first?.isNumber == true
      return key + (joinsNumbers ? "." : "") + word
    }
  }
}

extension Double {
  /// The number with at most two decimals, and none if it is whole.
  var compact: String {
    let text = twoDecimals
    if text.hasSuffix(".00") { return String(text.dropLast(3)) }
    return text.hasSuffix("0") ? String(text.dropLast()) : text
  }
}
