import Console

/// Lists the first three names, followed by the number of remaining ones.
func shortList(_ names: [String]) -> String {
  let shown = names.prefix(3).map { $0.printable.shortened(to: 100) }
  let more = names.count - shown.count
  return shown.joined(separator: ", ") + (more > 0 ? " and \(more) more" : "")
}
