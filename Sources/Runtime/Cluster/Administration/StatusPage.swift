extension NodeStatus {
  /// The status page. It reloads every second and links to the pages of the other groups.
  func html(_ group: GroupID, of groups: Range<GroupID>) -> String {
    func rows(_ fields: [Field]) -> [String] {
      fields.map { "<tr><th>\($0.name)</th><td>\($0.value.text.htmlEscaped)</td><td>\($0.help)</td></tr>" }
    }
    let help = "Highest index known to be replicated on this follower"
    let others = followers.map {
      "<tr><th>match_index of \($0.id)</th><td>\($0.matchIndex)</td><td>\(help)</td></tr>"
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
      \(groups.count > 1 ? "<p>Groups: \(links)</p>" : "")
      <table>
      \((rows(fields + process) + others).joined(separator: "\n"))
      </table><h2>Settings</h2><table>
      \(rows(settings).joined(separator: "\n"))
      </table><p><a href="/status.json?group=\(group)">JSON</a> <a href="/metrics">Prometheus</a></p></body></html>

      """
  }
}
