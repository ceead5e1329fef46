import Vocabulary

/// A run as a list of commands. Unlike a seed, a schedule still describes a run after some commands are removed.
///
/// Message loss is implicit: a message that no command delivers is lost.
package typealias Schedule = [ScheduledCommand]

/// One step of a schedule.
package struct ScheduledCommand: Sendable {
  package enum Action: Sendable {
    /// An event that no message causes, such as a start, a crash, a timeout or a proposal.
    case handle(Step.Event, ServerID)
    /// Deliver a message. It is identified by its route and origin, because its content depends on earlier commands.
    case deliver(Route, Origin?)
    /// A user makes a call.
    case call([UInt8], ClientID)
    /// A client's retry timer expires.
    case retry(ClientID)
  }

  /// The sender, receiver and kind of a message.
  package enum Route: Equatable, Sendable {
    case message(Message.Kind, from: ServerID, to: ServerID)
    case request(from: ClientID, to: ServerID)
    case response(from: ServerID, to: ClientID)
  }

  /// The command that sent a message, and the number of messages that it had already sent on the same route.
  package struct Origin: Equatable, Sendable {
    package let command: Int
    package let ordinal: Int

    package init(command: Int, ordinal: Int) {
      self.command = command
      self.ordinal = ordinal
    }
  }

  /// The details of a crash.
  package struct Crash: Hashable, Sendable {
    /// The number of effects, counted from the end of the event, that the crash prevents.
    package let unperformed: Int
    /// What decides which unsynced writes survive. If it is nil, none do.
    var disk: DiskCrashParameters?

    package init(unperformed: Int) { self.unperformed = unperformed }

    package init(unperformed: Int, faults: MemoryDisk.Faults, random: Random) {
      self.unperformed = unperformed
      disk = DiskCrashParameters(faults: faults, random: random)
    }
  }

  struct DiskCrashParameters: Hashable, Sendable {
    let faults: MemoryDisk.Faults
    let random: Random
  }

  /// The command's position in the original schedule. It does not change when other commands are removed.
  package let id: Int
  package let time: Instant
  package var action: Action
  /// Set if the command ends with a crash of its server.
  package var crash: Crash?

  package init(id: Int, time: Instant, _ action: Action, crash: Crash? = nil) {
    self.id = id
    self.time = time
    self.action = action
    self.crash = crash
  }

  /// The server that handles the command, or nil if a client does.
  package var server: ServerID? {
    switch action {
    case .handle(_, let id), .deliver(.message(_, _, let id), _), .deliver(.request(_, let id), _): id
    case .deliver(.response, _), .call, .retry: nil
    }
  }

  /// The client that handles the command, or nil if a server does.
  package var client: ClientID? {
    switch action {
    case .deliver(.response(_, let id), _), .call(_, let id), .retry(let id): id
    case .handle, .deliver: nil
    }
  }
}

extension Envelope {
  package var route: ScheduledCommand.Route { .message(message.kind, from: sender, to: receiver) }
}

extension ClientEnvelope {
  package var route: ScheduledCommand.Route {
    switch content {
    case .request: .request(from: client, to: server)
    case .response: .response(from: server, to: client)
    }
  }
}
