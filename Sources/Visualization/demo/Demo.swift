import Checkers
import Simulator
import Vocabulary

/// A story that is played: its stage, and how far it has come. A seed decides all of it, and its only clock is the
/// simulated one.
struct Demo: Sendable {
  let seed: UInt64
  let scenes: [Scene]
  private(set) var stage: DemoCluster
  /// The present scene, as a place among all.
  private(set) var place = 0
  /// What there is to see in the present scene.
  private(set) var caption = ""
  /// The last event, in a few words.
  private(set) var lastMoment = "nothing has happened yet"
  /// Whether the last scene has ended.
  private(set) var isOver = false
  private var sceneBegan = Instant.start
  /// Whether the user has taken over from the present scene.
  private var isImprovised = false

  /// The beginning of a story, with the first scene set.
  init(_ story: DemoScript, servers: Int, seed: UInt64, trace: Trace? = nil) throws {
    try self.init(story.scenes, of: 6, servers: servers, seed: seed, trace: trace)
  }

  /// The beginning of some scenes, which are played by the servers of a lesson.
  init(_ scenes: [Scene], of lesson: Int, servers: Int, seed: UInt64, trace: Trace? = nil) throws {
    self.seed = seed
    self.scenes = scenes
    stage = try DemoCluster(DemoServers(servers: servers), of: lesson, seed: seed, trace: trace)
    try begin()
  }

  var scene: Scene { isImprovised ? .free : scenes[place] }

  /// Lets simulated time pass.
  mutating func play(for duration: Duration) throws {
    let end = stage.cluster.now + duration
    while !isOver, try step(until: end) {}
  }

  /// Plays a single event.
  mutating func step() throws {
    if !isOver { _ = try step(until: .distantFuture) }
  }

  /// Plays to the end of the scene.
  mutating func skip() throws {
    guard !scene.isOpen else { return try leaveOpenScene() }
    let present = place
    while !isOver, place == present { try step() }
  }

  /// Does something that is in no scene. From then on the user decides what happens.
  mutating func improvise(_ act: (inout DemoCluster) throws -> Void) throws {
    if !scene.isOpen {
      isImprovised = true
      caption = try Scene.free.act(&stage)
    }
    try act(&stage)
  }

  /// Goes on with the story, on a cluster that works. After the last scene there is none.
  private mutating func leaveOpenScene() throws {
    guard place + 1 < scenes.count else { return }
    isImprovised = false
    try stage.heal()
    // The next scene may be about the leader.
    let end = stage.cluster.now + Scene.patience
    while !stage.cluster.agree(stage.members), stage.cluster.now < end { _ = try stage.step(until: end) }
    try beginNext()
  }

  /// Plays the next event, if it comes before `end`. False if it does not.
  private mutating func step(until end: Instant) throws -> Bool {
    let sceneEnd = sceneEnd
    if let moment = try stage.step(until: min(end, sceneEnd)) {
      lastMoment = stage.words(for: moment)
    } else {
      guard stage.cluster.now >= sceneEnd else { return false }
      try require(
        stage.cluster.now < lastEnd, .liveness,
        "\"\(scene.title)\" should end within \(Scene.patience) of simulated time; it does not.")
    }
    if !scene.isOpen, stage.cluster.now >= sceneBegan + scene.length, scene.isOver(stage) { try beginNext() }
    return true
  }

  /// When the scene may end; if its condition does not hold by then, when it must end.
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
    lastMoment = "a scene begins"
  }
}

extension DemoCluster {
  /// An event in a few words.
  fileprivate func words(for moment: Moment) -> String {
    switch moment {
    case .call(let place): "\(cluster.calls[place].client) is called: \(cluster.request(of: cluster.calls[place]))"
    case .step(let step): "\(step.server) " + words(for: step.event)
    }
  }

  private func words(for event: Step.Event) -> String {
    switch event {
    case .message(let message, let sender): "receives from \(sender): \(message)"
    case .request(let request, let client): "receives from \(client): \(request)"
    case .timer(let timer): "handles the timeout of its \(timer) timer"
    case .snapshot(let index, let data): "takes a snapshot through \(index), \(data.count) bytes"
    case .boot: "starts"
    case .crash: "crashes"
    case .resumption: "goes on after a wait for its disk"
    case .proposal, .change, .reset, .transfer: "handles an administrator's request"
    }
  }
}
