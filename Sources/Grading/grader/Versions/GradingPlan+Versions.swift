import Console
import Course

/// Reads `plan.json` in the formats of all versions.
extension GradingPlan {
  private enum Key: CodingKey {
    case testsVersion, labs, isCumulative, countsParts, seeds, seedBase, hasOwnSeeds, limits, course, tools, rubric
    case revision
  }

  /// The fields that differ in version 1, where only two limits were options.
  private struct FirstFormat: Decodable {
    struct Tools: Decodable { let compiler: String, walls: Int }
    struct Limits: Decodable { let seconds: Int, mebibytes: Int }

    let tools: Tools
    let limits: Limits
  }

  init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: Key.self)
    labs = try fields.decode([Int].self, forKey: .labs)
    isCumulative = try fields.decode(Bool.self, forKey: .isCumulative)
    seeds = try fields.decodeIfPresent(Int.self, forKey: .seeds)
    seedBase = try fields.decode(UInt64.self, forKey: .seedBase)
    course = try fields.decode(String.self, forKey: .course)
    rubric = try fields.decodeIfPresent(Rubric.self, forKey: .rubric)
    revision = try fields.decodeIfPresent(CourseRevision.self, forKey: .revision)
    if let first = try? FirstFormat(from: decoder) {
      testsVersion = .first
      countsParts = true
      hasOwnSeeds = false
      tools = Tools(compiler: first.tools.compiler, sandbox: first.tools.walls)
      var limits = Limits()
      limits.seconds = first.limits.seconds
      limits.mebibytes = first.limits.mebibytes
      self.limits = limits
    } else {
      testsVersion = try fields.decodeIfPresent(CourseVersion.self, forKey: .testsVersion) ?? .second
      countsParts = try fields.decode(Bool.self, forKey: .countsParts)
      hasOwnSeeds = try fields.decode(Bool.self, forKey: .hasOwnSeeds)
      tools = try fields.decode(Tools.self, forKey: .tools)
      limits = try fields.decode(Limits.self, forKey: .limits)
    }
  }

  /// Refuses to add grades to a folder whose grades come from the tests of an older version.
  func requireCurrentTests(in folder: String) throws {
    guard testsVersion != .current else { return }
    throw CommandError.usage(
      "\(folder) contains grades from the tests of course version \(testsVersion), and this is version"
        + " \(CourseVersion.current); nothing was changed.\(revisionNote)\n\(adviceForOtherTests)")
  }
}
