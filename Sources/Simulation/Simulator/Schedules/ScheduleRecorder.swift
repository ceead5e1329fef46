import Vocabulary

/// Builds the schedule of a run from its trace records.
///
/// Events that are legitimate only in their original context are left out: messages that a test constructed, scripted
/// requests that name a session, and `resetPeers`. Any part of the result is then a run that correct servers survive.
///
/// A schedule has no slow disks. The effects that waited for a sync belong to the command that caused them.
struct ScheduleRecorder: Sendable {
  private(set) var schedule: Schedule = []
  /// The number of the message being delivered. Nil for a message that a test constructed.
  var arriving: Int?
  /// The latest command of each server and client. There is none if its latest event was left out.
  private var latestOfServer: [ServerID: Int] = [:]
  private var latestOfClient: [ClientID: Int] = [:]
  /// The routes of the messages that each command sent.
  private var routes: [[ScheduledCommand.Route]] = []
  /// The origin of each message, by its number.
  private var origins: [Int: ScheduledCommand.Origin] = [:]

  mutating func add(_ activity: Trace.Activity, at time: Instant) {
    switch activity {
    case .met(.resumption, _): break
    case .met(let event, let id): latestOfServer[id] = action(for: event, at: id).map { append($0, at: time) }
    case .fired(let timer, let id): latestOfServer[id] = append(.handle(.timer(timer), id), at: time)
    case .called(let command, let id): latestOfClient[id] = append(.call(command, id), at: time)
    case .retried(let id): latestOfClient[id] = append(.retry(id), at: time)
    case .responded(_, let server, let id):
      latestOfClient[id] = delivery(.response(from: server, to: id)).map { append($0, at: time) }
    case .sent(let envelope): sent(envelope.number, on: envelope.route, by: latestOfServer[envelope.sender])
    case .clientMessageSent(let envelope):
      let isRequest = if case .request = envelope.content { true } else { false }
      let command = isRequest ? latestOfClient[envelope.client] : latestOfServer[envelope.server]
      sent(envelope.number, on: envelope.route, by: command)
    default: break
    }
    arriving = nil
  }

  /// Attaches a crash to the command that it interrupts, or records it as a command of its own.
  mutating func add(_ crash: ScheduledCommand.Crash, of id: ServerID, at time: Instant) {
    let interrupted = crash.unperformed > 0 ? latestOfServer[id] : nil
    let command = interrupted ?? append(.handle(.crash, id), at: time)
    schedule[command].crash = crash
  }

  private func action(for event: Step.Event, at id: ServerID) -> ScheduledCommand.Action? {
    switch event {
    case .message(let message, let sender): return delivery(.message(message.kind, from: sender, to: id))
    case .request(let request, let client):
      if let delivery = delivery(.request(from: client, to: id)) { return delivery }
      if case .command(_, let session) = request.call, session != .zero { return nil }
      return .handle(event, id)
    case .reset: return nil
    default: return .handle(event, id)
    }
  }

  private func delivery(_ route: ScheduledCommand.Route) -> ScheduledCommand.Action? {
    arriving.map { .deliver(route, origins[$0]) }
  }

  private mutating func append(_ action: ScheduledCommand.Action, at time: Instant) -> Int {
    schedule.append(ScheduledCommand(id: schedule.count, time: time, action))
    routes.append([])
    return schedule.count - 1
  }

  private mutating func sent(_ number: Int, on route: ScheduledCommand.Route, by command: Int?) {
    guard let command else { return }
    origins[number] = ScheduledCommand.Origin(command: command, ordinal: routes[command].count { $0 == route })
    routes[command].append(route)
  }
}
