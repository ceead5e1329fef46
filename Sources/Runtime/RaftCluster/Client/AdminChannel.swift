import Cluster
import Vocabulary

/// Asks one server for its status, or sends membership changes and transfers to the leader as `AdminCall` directs.
///
/// Replies do not identify their requests, so abandoning a request replaces the connections.
final class AdminChannel: Channel {
  let servers: ServerConnections
  /// A call stays at the front until it ends.
  var waiting: [PendingCall] = []
  /// When the outstanding request times out or, if there is none, when the next attempt is due.
  private(set) var retry: MonotonicInstant?
  private var current: (call: PendingCall, attempts: AdminCall)?
  /// The request that is waiting for a reply.
  private var outstanding: (server: ServerID, isStatus: Bool)?
  private var lastAsked: ServerID?
  /// The server whose status the calls ask for, or nil if they are for the leader.
  private let target: ServerID?
  /// It grows with each lost reply, in case the servers are only slow.
  private var statusTimeout = minStatusTimeout

  private static let minStatusTimeout = Duration.seconds(1)

  init(_ servers: ServerConnections, target: ServerID?) {
    self.servers = servers
    self.target = target
  }

  var timeoutReason: String? {
    current?.attempts.retryReason ?? (outstanding?.isStatus == false ? "it was still in progress" : nil)
  }

  func advance() {
    if current?.call.hasEnded == true {
      if outstanding != nil { servers.reset() }
      current = nil
      outstanding = nil
      retry = nil
      statusTimeout = Self.minStatusTimeout
    }
    abandonLostRequest()
    guard outstanding == nil, retry.map({ $0 <= .now }) ?? true else { return }
    retry = nil
    waiting.removeAll { $0.hasEnded }
    guard let call = waiting.first, let server = nextServer else { return }
    if current == nil {
      guard let command = AdminCommand(call.arguments) else { return call.fail(.refused("the command is invalid")) }
      current = (call, AdminCall(command))
    }
    lastAsked = server
    requestStatus(of: server)
  }

  func receive(_ frame: PeerFrame, from server: ServerID) {
    if case .adminResult(let result, _) = frame, server == outstanding?.server { handle(result) }
  }

  /// The connected servers take turns.
  private var nextServer: ServerID? {
    let connected = servers.ids.filter { servers.isConnected(to: $0) && (target == nil || $0 == target) }
    return connected.first { $0.number > lastAsked?.number ?? 0 } ?? connected.first
  }

  private func requestStatus(of server: ServerID) {
    outstanding = (server, isStatus: true)
    retry = target == nil ? .now + statusTimeout : nil
    servers.send(.adminCommand(AdminCommand.status.arguments, from: 1), to: server)
  }

  private func abandonLostRequest() {
    guard let server = outstanding?.server else { return }
    guard servers.isConnected(to: server) else { return handle(.unknown("the connection to \(server) was lost")) }
    guard let retry, retry <= .now else { return }
    servers.reset()
    statusTimeout += Self.minStatusTimeout
    handle(.unknown("\(server) did not reply"))
  }

  private func handle(_ reply: AdminResult) {
    guard let (server, isStatus) = outstanding, case (let call, var attempts)? = current, !call.hasEnded else { return }
    outstanding = nil
    retry = nil
    if target != nil, reply.kind == .done { return end(call, with: reply) }
    let step = isStatus ? attempts.receive(status: reply) : attempts.receive(result: reply)
    current = (call, attempts)
    call.isSent = attempts.mayHaveEffect
    switch step {
    case .send:
      // A follower would forward the command without checking that the leader still responds.
      if let leader = attempts.leader, leader != server, servers.isConnected(to: leader) {
        return requestStatus(of: leader)
      }
      call.isSent = true
      outstanding = (server, isStatus: false)
      retry = .now + AdminCall.resultTimeout
      servers.send(.adminCommand(call.arguments, from: 1), to: server)
    case .retry(let delay): retry = .now + delay
    case .end(let result): end(call, with: result)
    }
  }

  private func end(_ call: PendingCall, with result: AdminResult) {
    switch result.kind {
    case .done: call.succeed(with: Array(result.text.utf8))
    case .failed: call.fail(.refused(result.text))
    case .tooEarly, .unknown: call.fail(.other(result.text))
    }
  }
}

extension PendingCall {
  fileprivate var arguments: [String] {
    request.split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
  }
}
