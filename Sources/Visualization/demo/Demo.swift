import Checkers
import Simulator
import Vocabulary

/// A demo in progress: a cluster, its scenes, and the current position in them. The seed determines the whole run,
/// and the only clock is the simulated one.
struct Demo: Sendable {
  let seed: UInt64
  let scenes: [Scene]
  private(set) var demoCluster: DemoCluster
  /// The index of the current scene.
  private(set) var sceneIndex = 0
  /// The explanation of the current scene.
  private(set) var caption = ""
  /// A short description of the last event.
  private(set) var lastEvent = "none yet"
  /// Whether the last scene has ended.
  private(set) var isFinished = false
  private var sceneStart = Instant.start
  /// Whether the user has taken control during the current scene.
  private var isUserControlled = false

  /// Starts a script on lesson 6's servers.
  init(_ script: DemoScript, servers: Int, seed: UInt64, trace: Trace? = nil) throws {
    try self.init(script.scenes, of: 6, servers: servers, seed: seed, trace: trace)
  }

  /// Starts the first scene on a lesson's servers.
  init(_ scenes: [Scene], of lesson: Int, servers: Int, seed: UInt64, trace: Trace? = nil) throws {
    self.seed = seed
    self.scenes = scenes
    demoCluster = try DemoCluster(DemoServers(servers: servers), of: lesson, seed: seed, trace: trace)
    try beginScene()
  }

  var scene: Scene { isUserControlled ? .interactive : scenes[sceneIndex] }

  /// Advances simulated time.
  mutating func play(for duration: Duration) throws {
    let end = demoCluster.cluster.now + duration
    while !isFinished, try step(until: end) {}
  }

  /// Advances by one event.
  mutating func step() throws {
    if !isFinished { _ = try step(until: .distantFuture) }
  }

  /// Advances to the next scene.
  mutating func skip() throws {
    guard !scene.isInteractive else { return try leaveInteractiveScene() }
    let current = sceneIndex
    while !isFinished, sceneIndex == current { try step() }
  }

  /// Performs an action of the user, who keeps control until they ask for the next scene.
  mutating func performUserAction(_ action: (inout DemoCluster) throws -> Void) throws {
    if !scene.isInteractive {
      isUserControlled = true
      caption = try Scene.interactive.action(&demoCluster)
    }
    try action(&demoCluster)
  }

  /// Heals the cluster and resumes the script. Does nothing in the last scene.
  private mutating func leaveInteractiveScene() throws {
    guard sceneIndex + 1 < scenes.count else { return }
    isUserControlled = false
    try demoCluster.heal()
    // The next scene may need a leader.
    let end = demoCluster.cluster.now + Scene.timeout
    while !demoCluster.cluster.agree(demoCluster.members), demoCluster.cluster.now < end {
      _ = try demoCluster.step(until: end)
    }
    try beginNextScene()
  }

  /// Processes the next event if it is due by `end`. Returns false if it is not.
  private mutating func step(until end: Instant) throws -> Bool {
    let sceneEnd = sceneEnd
    if let event = try demoCluster.step(until: min(end, sceneEnd)) {
      lastEvent = demoCluster.summary(for: event)
    } else {
      guard demoCluster.cluster.now >= sceneEnd else { return false }
      try require(
        demoCluster.cluster.now < sceneDeadline, .progress(.liveness),
        "Expected the scene \"\(scene.title)\" to end within \(Scene.timeout) of simulated time, but it did not.")
    }
    if !scene.isInteractive, demoCluster.cluster.now >= sceneStart + scene.minDuration, scene.isFinished(demoCluster) {
      try beginNextScene()
    }
    return true
  }

  /// The earliest time at which the scene can end or, once that time has passed, its deadline.
  private var sceneEnd: Instant {
    guard !scene.isInteractive else { return .distantFuture }
    let end = sceneStart + scene.minDuration
    return demoCluster.cluster.now < end ? end : sceneDeadline
  }

  private var sceneDeadline: Instant { sceneStart + Scene.timeout }

  private mutating func beginNextScene() throws {
    guard sceneIndex + 1 < scenes.count else {
      isFinished = true
      return
    }
    sceneIndex += 1
    try beginScene()
  }

  private mutating func beginScene() throws {
    sceneStart = demoCluster.cluster.now
    demoCluster.note(.scene, "\(scene.title) (\(scene.section))")
    caption = try scene.action(&demoCluster)
    lastEvent = "the scene begins"
  }
}

extension DemoCluster {
  /// Describes an event in a few words.
  fileprivate func summary(for event: Event) -> String {
    switch event {
    case .call(let index): "\(cluster.calls[index].client) calls \(cluster.commandSummary(of: cluster.calls[index]))"
    case .step(let step): "\(step.server) " + summary(for: step.event)
    }
  }

  private func summary(for event: Step.Event) -> String {
    switch event {
    case .message(let message, let sender): "receives from \(sender): \(message)"
    case .request(let request, let client): "receives from \(client): \(request)"
    case .timer(let timer): "times out (\(timer) timer)"
    case .snapshot(let index, let data): "takes a snapshot through \(index), \(data.count) bytes"
    case .boot: "starts"
    case .crash: "crashes"
    case .resumption: "resumes after waiting for its disk"
    case .proposal, .change, .reset, .transfer: "handles an admin command"
    }
  }
}
