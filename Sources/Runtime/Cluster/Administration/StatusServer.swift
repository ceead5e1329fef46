import Foundation

/// Serves the status over HTTP/1.1: HTML at `/`, JSON at `/status.json`, Prometheus metrics at `/metrics`, and a
/// check for load balancers at `/health`.
///
/// The first two describe one group, selected as in `/?group=7`. The metrics cover all groups, and so does the check
/// unless a group is selected. Each connection serves one request.
struct StatusServer {
  private struct Exchange {
    enum Phase { case reading, writing, done }

    let connection: Connection
    var phase = Phase.reading
  }

  private struct Response {
    let status: String
    var contentType = "text/plain; charset=utf-8"
    let body: String
  }

  typealias Source = (status: (Range<GroupID>) -> [NodeStatus], hasLeader: (GroupID) -> Bool)

  private let listener: Socket
  private let groups: Range<GroupID>
  private var exchanges: [Exchange] = []
  /// Whether the last call used up its time slice and may have left requests unanswered.
  private(set) var hasWork = false

  private static let maxRequestLength = 1 << 14
  private static let maxConnections = DescriptorBudget.current.statusClients
  private static let timeSlice = Duration.milliseconds(5)

  init(at address: Address, groups: Range<GroupID>) throws(ClusterFailure) {
    listener = try Socket.listening(at: address)
    self.groups = groups
  }

  func watch(_ sockets: inout WatchedSockets) {
    sockets.add(listener)
    for connection in exchanges.lazy.map({ $0.connection }) {
      sockets.add(connection.socket, toRead: !connection.isAtEOF, toWrite: connection.backlog > 0)
    }
  }

  /// Serves pending requests and accepts new connections. A group's status is computed only on request.
  mutating func receive(_ sockets: WatchedSockets, describing source: Source) {
    if !exchanges.isEmpty { serve(sockets, source) }
    guard sockets.isReadable(listener) else { return }
    // Limit the accepts per round, so that each new connection is read before a later one can evict it.
    for _ in 0..<max(1, Self.maxConnections / 8) {
      guard let socket = listener.accepted() else { return }
      if exchanges.count == Self.maxConnections { exchanges.removeFirst() }
      exchanges.append(Exchange(connection: Connection(socket)))
    }
  }

  private mutating func serve(_ sockets: WatchedSockets, _ source: Source) {
    let end = MonotonicInstant.now + Self.timeSlice
    let hadWork = hasWork
    hasWork = false
    for index in exchanges.indices {
      let connection = exchanges[index].connection
      let isReadable = sockets.isReadable(exchanges[index].connection.socket)
      if isReadable { connection.receiveRequests(limit: Self.maxRequestLength) }
      if exchanges[index].phase == .reading, isReadable || hadWork {
        guard MonotonicInstant.now < end else {
          hasWork = true
          continue
        }
        if respond(connection, source) { exchanges[index].phase = .writing }
      }
      connection.flush()
      // Closing with unread input, such as the body of a POST, would reset the connection and could lose the response.
      if exchanges[index].phase != .reading { connection.consume(connection.input.count) }
      if exchanges[index].phase == .writing, connection.backlog == 0 {
        connection.socket.finishSending()
        exchanges[index].phase = .done
      }
      if connection.isAtEOF, exchanges[index].phase != .writing { connection.close() }
    }
    exchanges.removeAll { !$0.connection.isOpen }
  }

  /// Sends the response if the request headers are complete. Returns whether it sent a response.
  private func respond(_ connection: Connection, _ source: Source) -> Bool {
    let input = connection.input.prefix(Self.maxRequestLength).drop { $0 == 0x0D || $0 == 0x0A }
    let lines = input.split(separator: 0x0A, omittingEmptySubsequences: false)
    let isComplete = lines.dropLast().contains { $0.isEmpty || $0.elementsEqual([0x0D]) }
    guard isComplete || connection.input.count >= Self.maxRequestLength else { return false }
    let requestLine = lines[0].split { $0 == 0x20 || $0 == 0x0D }.map { String(decoding: $0, as: UTF8.self) }
    let response =
      isComplete
      ? response(to: requestLine, source)
      : Response(status: "431 Request Header Fields Too Large", body: "The request headers exceed 16 KiB.\n")
    let head = [
      "HTTP/1.1 \(response.status)", "Date: \(httpDate())", "Allow: GET, HEAD", "Content-Type: \(response.contentType)",
      "Content-Length: \(response.body.utf8.count)", "X-Content-Type-Options: nosniff", "Cache-Control: no-store",
      "Connection: close", "", requestLine.first == "HEAD" ? "" : response.body,
    ]
    connection.send(Array(head.joined(separator: "\r\n").utf8))
    return true
  }

  private func response(to requestLine: [String], _ source: Source) -> Response {
    guard (2...3).contains(requestLine.count), requestLine.count == 2 || requestLine[2].hasPrefix("HTTP/"),
      let target = URLComponents(string: requestLine[1])
    else {
      return Response(status: "400 Bad Request", body: "The request line is malformed.\n")
    }
    guard requestLine[0] == "GET" || requestLine[0] == "HEAD" else {
      return Response(status: "405 Method Not Allowed", body: "Only GET and HEAD are supported.\n")
    }
    let path = target.path.isEmpty ? "/" : target.path
    if path == "/metrics" {
      let text = Metrics(of: source.status(groups)).text
      return Response(status: "200 OK", contentType: "text/plain; version=0.0.4; charset=utf-8", body: text)
    }
    guard ["/", "/status.json", "/health"].contains(path) else {
      return Response(status: "404 Not Found", body: "Not found. Try /, /status.json, /metrics or /health.\n")
    }
    let values = Set((target.queryItems ?? []).filter { $0.name == "group" }.map { $0.value ?? "" })
    guard values.count <= 1, let group = GroupID(values.first ?? "0") else {
      return Response(status: "400 Bad Request", body: "The group parameter must be a single number.\n")
    }
    guard groups.contains(group) else { return Response(status: "404 Not Found", body: "There is no such group.\n") }
    if path == "/health" {
      let leaderless = (values.isEmpty ? groups : group..<group + 1).first { !source.hasLeader($0) }
      return leaderless.map { Response(status: "503 Service Unavailable", body: "Group \($0) has no leader.\n") }
        ?? Response(status: "200 OK", body: "OK\n")
    }
    let status = source.status(group..<group + 1)[0]
    return path == "/"
      ? Response(status: "200 OK", contentType: "text/html; charset=utf-8", body: status.html(group, of: groups))
      : Response(status: "200 OK", contentType: "application/json", body: status.json)
  }
}
