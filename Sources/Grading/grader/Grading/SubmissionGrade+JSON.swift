import Course

// A grade's JSON contains its stored properties and the totals derived from them. Decoding recomputes the totals.

extension SubmissionGrade {
  private enum Key: String, CodingKey {
    case courseVersion, submission, digest, points, of, labs, remarks, attempt, visibility, assignmentPoints, isolation
    case mark, submissionVersion
  }

  func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: Key.self)
    try fields.encode(CourseVersion.current, forKey: .courseVersion)
    try fields.encode(submission, forKey: .submission)
    try fields.encode(digest, forKey: .digest)
    try fields.encode(isWithheld ? nil : points, forKey: .points)
    try fields.encode(of, forKey: .of)
    try fields.encodeIfPresent(mark, forKey: .mark)
    try fields.encode(labs, forKey: .labs)
    try fields.encode(remarks, forKey: .remarks)
    try fields.encodeIfPresent(attempt, forKey: .attempt)
    try fields.encodeIfPresent(visibility, forKey: .visibility)
    try fields.encodeIfPresent(assignmentPoints, forKey: .assignmentPoints)
    try fields.encodeIfPresent(isolation, forKey: .isolation)
    try fields.encodeIfPresent(submissionVersion, forKey: .submissionVersion)
  }
}

extension LabGrade {
  private enum Key: String, CodingKey {
    case lesson, title, stack, counts, points, of, tests, remarks, seconds, testsVersion, scaledTo
    case rubric, mark, publicMark, unforgeable, openHoles, answers, doubt, ownLabs, shown, isHeld
  }

  /// What tells the two versions without `testsVersion` apart: the first did not record `isReported`.
  private struct UnversionedTest: Decodable {
    let isReported: Bool?
  }

  func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: Key.self)
    try fields.encode(lesson, forKey: .lesson)
    try fields.encode(title, forKey: .title)
    try fields.encode(stack, forKey: .stack)
    try fields.encode(counts, forKey: .counts)
    try state.encode(to: encoder)
    try fields.encode(isWithheld ? nil : points, forKey: .points)
    try fields.encode(of, forKey: .of)
    try fields.encode(tests, forKey: .tests)
    try fields.encode(remarks, forKey: .remarks)
    try fields.encode(seconds, forKey: .seconds)
    try fields.encode(testsVersion, forKey: .testsVersion)
    try fields.encodeIfPresent(scaledTo, forKey: .scaledTo)
    try fields.encodeIfPresent(rubric, forKey: .rubric)
    try fields.encodeIfPresent(isHeld ? nil : mark?.value, forKey: .mark)
    try fields.encodeIfPresent(isHeld ? nil : publicMark, forKey: .publicMark)
    if rubric != nil { try fields.encode(unforgeable, forKey: .unforgeable) }
    if !openHoles.isEmpty { try fields.encode(openHoles, forKey: .openHoles) }
    try fields.encodeIfPresent(answers, forKey: .answers)
    try fields.encodeIfPresent(doubt, forKey: .doubt)
    if !ownLabs.isEmpty { try fields.encode(ownLabs, forKey: .ownLabs) }
    try fields.encodeIfPresent(shown, forKey: .shown)
    if isHeld { try fields.encode(isHeld, forKey: .isHeld) }
  }

  init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: Key.self)
    try self.init(
      lesson: fields.value(.lesson), title: fields.value(.title), stack: fields.value(.stack),
      state: State(from: decoder), tests: fields.value(.tests), remarks: fields.value(.remarks),
      seconds: fields.value(.seconds), scaledTo: fields.optional(.scaledTo), rubric: fields.optional(.rubric),
      openHoles: fields.optional(.openHoles) ?? [], answers: fields.optional(.answers), doubt: fields.optional(.doubt),
      ownLabs: fields.optional(.ownLabs) ?? [], shown: fields.optional(.shown),
      isHeld: fields.optional(.isHeld) ?? false)
    if let version = try fields.decodeIfPresent(CourseVersion.self, forKey: .testsVersion) {
      testsVersion = version
    } else {
      testsVersion =
        try fields.decode([UnversionedTest].self, forKey: .tests).first?.isReported == nil ? .first : .second
    }
    if testsVersion != .current, !remarks.contains(where: { $0.hasSuffix(Self.olderTests) }) {
      remarks.insert("graded with the tests of course version \(testsVersion), \(Self.olderTests)", at: 0)
    }
  }
}

/// Encodes the state's kind and its optional detail as fields of the enclosing lab.
extension LabGrade.State: Codable {
  private enum Key: String, CodingKey {
    case state, detail
  }

  private enum Kind: String, Codable {
    case graded, missing, notCompiled, stopped, withheld
  }

  func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: Key.self)
    let (kind, detail): (Kind, String?) =
      switch self {
      case .graded: (.graded, nil)
      case .missing: (.missing, nil)
      case .notCompiled(let output): (.notCompiled, output)
      case .stopped(let reason): (.stopped, reason)
      case .withheld(let reason): (.withheld, reason)
      }
    try fields.encode(kind, forKey: .state)
    try fields.encodeIfPresent(detail, forKey: .detail)
  }

  init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: Key.self)
    switch try fields.decode(Kind.self, forKey: .state) {
    case .graded: self = .graded
    case .missing: self = .missing
    case .notCompiled: self = .notCompiled(try fields.value(.detail))
    case .stopped: self = .stopped(try fields.value(.detail))
    case .withheld: self = .withheld(try fields.value(.detail))
    }
  }
}

extension TestGrade {
  private enum Key: String, CodingKey {
    case test, title, section, passed, points, of, seeds, seconds, isReported, headline, report, failedRuns, replay
    case category, rule, holes, traits, inconclusive, scriptedPeer
  }

  func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: Key.self)
    try fields.encode(test, forKey: .test)
    try fields.encode(title, forKey: .title)
    try fields.encode(section, forKey: .section)
    try fields.encode(passed, forKey: .passed)
    try fields.encode(points, forKey: .points)
    try fields.encode(of, forKey: .of)
    try fields.encode(seeds, forKey: .seeds)
    try fields.encode(seconds, forKey: .seconds)
    try fields.encode(isReported, forKey: .isReported)
    try fields.encodeIfPresent(headline, forKey: .headline)
    try fields.encodeIfPresent(report, forKey: .report)
    try fields.encode(failedRuns, forKey: .failedRuns)
    try fields.encodeIfPresent(replay, forKey: .replay)
    try fields.encodeIfPresent(category, forKey: .category)
    try fields.encodeIfPresent(rule, forKey: .rule)
    if !holes.isEmpty { try fields.encode(holes, forKey: .holes) }
    if !traits.isEmpty { try fields.encode(traits, forKey: .traits) }
    try fields.encodeIfPresent(inconclusive, forKey: .inconclusive)
    try fields.encodeIfPresent(scriptedPeer, forKey: .scriptedPeer)
  }

  init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: Key.self)
    try self.init(
      test: fields.value(.test), title: fields.value(.title), section: fields.value(.section),
      passed: fields.value(.passed), of: fields.value(.of), seeds: fields.value(.seeds),
      seconds: fields.value(.seconds),
      // In version 1, all tests ran in the submission's process.
      isReported: fields.optional(.isReported) ?? true, headline: fields.optional(.headline),
      report: fields.optional(.report), failedRuns: fields.value(.failedRuns), replay: fields.optional(.replay),
      category: fields.optional(.category), rule: fields.optional(.rule), holes: fields.optional(.holes) ?? [],
      traits: fields.optional(.traits) ?? [], inconclusive: fields.optional(.inconclusive),
      scriptedPeer: fields.optional(.scriptedPeer))
  }
}

extension KeyedDecodingContainer {
  fileprivate func value<Value: Decodable>(_ key: Key) throws -> Value { try decode(Value.self, forKey: key) }

  fileprivate func optional<Value: Decodable>(_ key: Key) throws -> Value? {
    try decodeIfPresent(Value.self, forKey: key)
  }
}
