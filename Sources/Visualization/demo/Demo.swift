import Checkers
import Simulator
import Vocabulary

/// A demo in progress: a cluster, its scenes, and the current position in them. The seed determines the whole run,
/// and the only clock is the simulated one.
struct Demo: Sendable {
  let seed: UInt64
  let scenes: [Scene]
  private(set) var stage: DemoCluster
  /// The index of the current scene.
  private(set) var place = 0
  /// The explanation of the current scene.
  private(set) var caption = ""
  /// A short description of the last event.
  private(set) var lastEvent = "none yet"
  /// Whether the last scene has ended.
  private(set) var isOver = false
  private var sceneBegan = Instant.start
  /// Whether the user has taken control during the current scene.
  private var isImprovised = false

  /// Starts a script on lesson 6's servers.
  init(_ script: DemoScript, servers: Int, seed: UInt64, trace: Trace? = nil) throws {
    try self.init(script.scenes, of: 6, servers: servers, seed: seed, trace: trace)
  }

  /// Starts the first scene on a lesson's servers.
  init(_ scenes: [Scene], of lesson: Int, servers: Int, seed: UInt64, trace: Trace? = nil) throws {
    self.seed = seed
    self.scenes = scenes
    stage = try DemoCluster(DemoServers(servers: servers), of: lesson, seed: seed, trace: trace)
    try begin()
  }

  var scene: Scene { isImprovised ? .free : scenes[place] }

  /// Advances simulated time.
  mutating func play(for duration: Duration) throws {
    let end = stage.cluster.now + duration
    while !isOver, try step(until: end) {}
  }

  /// Advances by one event.
  mutating func step() throws {
    if !isOver { _ = try step(until: .distantFuture) }
  }

  /// Advances to the next scene.
  mutating func skip() throws {
    guard !scene.isOpen else { return try leaveOpenScene() }
    let present = place
    while !isOver, place == present { try step() }
  }

  /// Performs an action of the user, who keeps control until they ask for the next scene.
  mutating func improvise(_ act: (inout DemoCluster) throws -> Void) throws {
    if !scene.isOpen {
      isImprovised = true
      caption = try Scene.free.act(&stage)
    }
    try act(&stage)
  }

  /// Heals the cluster and resumes the script. Does nothing in the last scene.
  private mutating func leaveOpenScene() throws {
    guard place + 1 < scenes.count else { return }
    isImprovised = false
    try stage.heal()
    // The next scene may need a leader.
    let end = stage.cluster.now + Scene.patience
    while !stage.cluster.agree(stage.members), stage.cluster.now < end { _ = try stage.step(until: end) }
    try beginNext()
  }

  /// Processes the next event if it is due by `end`. Returns false if it is not.
  private mutating func step(until end: Instant) throws -> Bool {
    let sceneEnd = sceneEnd
    if let event = try stage.step(until: min(end, sceneEnd)) {
      lastEvent = stage.words(for: event)
    } else {
      guard stage.cluster.now >= sceneEnd else { return false }
      try require(
        stage.cluster.now < lastEnd, .progress(.liveness),
        "Expected the scene \"\(scene.title)\" to end within \(Scene.patience) of simulated time, but it did not.")
    }
    if !scene.isOpen, stage.cluster.now >= sceneBegan + scene.length, scene.isOver(stage) { try beginNext() }
    return true
  }

  /// The earliest time at which the scene can end or, once that time has passed, its deadline.
  private var sceneEnd: Instant {
    guard !scene.isOpen else { return .distantFuture }
    let end = sceneBegan + scene.length
    return stage.cluster.now < end ? end : lastEnd
  }

  private var lastEnd: Instant { sceneBegan + Scene.patience }

  private mutating func beginNext() throws {
    guard place + 1 < scenes.count else {
      isOver = true
      return
    }
    place += 1
    try begin()
  }

  private mutating func begin() throws {
    sceneBegan = stage.cluster.now
    stage.note(.scene, "\(scene.title) (\(scene.section))")
    caption = try scene.act(&stage)
    lastEvent = "the scene begins"
  }
}

extension DemoCluster {
  /// Describes an event in a few words.
  fileprivate func words(for moment: Event) -> String {
    switch moment {
    case .call(let place): "\(cluster.calls[place].client) calls \(cluster.request(of: cluster.calls[place]))"
    case .step(let step): "\(step.server) " + words(for: step.event)
    }
  }

  private func words(for event: Step.Event) -> String {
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
