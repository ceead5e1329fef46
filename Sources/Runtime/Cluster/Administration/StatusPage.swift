extension NodeStatus {
  /// A page that a browser renews every second, with links to those of the other groups.
  func html(_ group: GroupID, of groups: Range<GroupID>) -> String {
    func rows(_ fields: [Field]) -> [String] {
      fields.map { "<tr><th>\($0.name)</th><td>\($0.value.text.htmlEscaped)</td><td>\($0.meaning)</td></tr>" }
    }
    let meaning = "The last entry that it is known to hold"
    let others = followers.map {
      "<tr><th>match_index of \($0.id)</th><td>\($0.matchIndex)</td><td>\(meaning)</td></tr>"
    }
    let links = groups.map { "<a href=\"/?group=\($0)\">\($0)</a>" }.joined(separator: " ")
    return """
      <!DOCTYPE html>
      <html lang="en"><head><meta charset="utf-8"><meta http-equiv="refresh" content="1">
      <meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
      <title>Raft server</title>
      <style>body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
      th, td { text-align: left; vertical-align: top; padding: .2rem 1.5rem .2rem 0 }
      td:last-child { opacity: .7 }</style>
      </head><body><h1>Raft server</h1>
      \(groups.count > 1 ? "<p>The groups of this process: \(links)</p>" : "")
      <table>
      \((rows(fields + process) + others).joined(separator: "\n"))
      </table><h2>Settings</h2><table>
      \(rows(settings).joined(separator: "\n"))
      </table><p><a href="/status.json?group=\(group)">JSON</a> <a href="/metrics">Prometheus</a></p></body></html>

      """
  }
}
