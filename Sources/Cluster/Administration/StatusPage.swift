/// What a process shows by HTTP: `/` for people, `/status.json` for programs, and `/metrics` for Prometheus.
///
/// The first two are about the server of one group, as in `/?group=7`, and the last is about all of them.
struct StatusPage {
  private let listener: Socket
  private let groups: Range<GroupID>
  private var connections: [Connection] = []

  /// The longest request that is read, in bytes.
  private static let longestRequest = 1 << 14
  private static let mostConnections = 64

  init(at address: Address, groups: Range<GroupID>) throws(ClusterFailure) {
    listener = try Socket.listening(at: address)
    self.groups = groups
  }

  func watch(_ sockets: inout WatchedSockets) {
    sockets.add(listener)
    for connection in connections {
      sockets.add(connection.socket, toRead: !connection.hasEnded, toWrite: connection.backlog > 0)
    }
  }

  /// Answers what has arrived. The status of groups is only made if it is asked for.
  mutating func receive(_ sockets: WatchedSockets, describing status: (Range<GroupID>) -> [NodeStatus]) {
    if sockets.isReadable(listener) {
      while let socket = listener.accepted() {
        // The oldest makes room: connections that never ask for anything must not keep others out.
        if connections.count == Self.mostConnections { connections.removeFirst().close() }
        connections.append(Connection(socket))
      }
    }
    guard !connections.isEmpty else { return }
    for connection in connections {
      if sockets.isReadable(connection.socket) { connection.receiveRequests(limit: Self.longestRequest) }
      answer(connection, status)
      connection.flush()
      if connection.hasAnswered, connection.backlog == 0 { connection.close() }
    }
    connections.removeAll { !$0.isOpen }
  }

  private func answer(_ connection: Connection, _ status: (Range<GroupID>) -> [NodeStatus]) {
    guard !connection.hasAnswered else { return }
    let request = String(decoding: connection.input, as: UTF8.self)
    guard request.contains("\r\n\r\n") || request.contains("\n\n") else {
      if connection.hasEnded || connection.input.count >= Self.longestRequest { connection.close() }
      return
    }
    let words = request.prefix { !$0.isNewline }.split(separator: " ")
    connection.hasAnswered = true
    connection.send(Array(response(to: words, status).utf8))
  }

  private func response(to words: [Substring], _ status: (Range<GroupID>) -> [NodeStatus]) -> String {
    guard words.count >= 2, words[0] == "GET" else { return http("405 Method Not Allowed", "text/plain", "GET only\n") }
    let parts = words[1].split(separator: "?", maxSplits: 1)
    if parts.first == "/metrics" {
      return http("200 OK", "text/plain; version=0.0.4", Metrics(of: status(groups)).text)
    }
    let group = parts.last?.split(separator: "group=").last.flatMap { Int($0) } ?? 0
    guard groups.contains(group), let status = status(group..<group + 1).first else {
      return http("404 Not Found", "text/plain", "There is no such group.\n")
    }
    switch parts.first {
    case "/": return http("200 OK", "text/html; charset=utf-8", status.html(group, of: groups))
    case "/status.json": return http("200 OK", "application/json", status.json)
    default: return http("404 Not Found", "text/plain", "There are /, /status.json and /metrics.\n")
    }
  }

  private func http(_ code: String, _ kind: String, _ body: String) -> String {
    """
    HTTP/1.1 \(code)\r
    Content-Type: \(kind)\r
    Content-Length: \(body.utf8.count)\r
    Cache-Control: no-store\r
    Connection: close\r
    \r
    \(body)
    """
  }
}

extension NodeStatus {
  /// A page that a browser renews every second, with links to those of the other groups.
  fileprivate func html(_ group: GroupID, of groups: Range<GroupID>) -> String {
    func rows(_ fields: [Field]) -> [String] {
      fields.map { "<tr><th>\($0.name)</th><td>\($0.value.text.escaped)</td><td>\($0.meaning)</td></tr>" }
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

extension String {
  /// The text as it stands in an element.
  fileprivate var escaped: String {
    replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing(">", with: "&gt;")
  }
}
