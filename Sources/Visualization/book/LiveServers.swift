import Console
import Course
import Foundation

/// The reference servers for the site's playground, compiled to WebAssembly.
struct LiveServers {
  let module: Data
  let lessons: [Lesson]
}

extension LiveServers {
  /// Builds the lessons whose solutions are in the checkout, so a student's own code never gets into the site. Returns
  /// nil, with a note that says why, if the playground has to play recordings.
  init?(in checkout: Checkout, terminal: Terminal) throws {
    let lessons = Lesson.all.filter { checkout.exists($0.sourceFolder) }
    let reason: String
    if lessons.isEmpty {
      reason = "this repository has no reference solutions. `swift run lab play 1` runs your own servers."
    } else if (try? checkout.makeFolder(".build")) == nil {
      reason = "the checkout is read-only."
    } else {
      terminal.printStatus("Building the playground's servers, which takes about two minutes (--recorded skips this) …")
      var servers = try ServersModule(of: lessons, from: .reference, in: checkout)
      // Every reader downloads this module.
      servers.isOptimized = true
      servers.includesChallenges = true
      switch try servers.build(on: terminal) {
      case .built(let module):
        self.init(module: module, lessons: lessons)
        return
      case .failed(let problems): reason = "the servers do not compile to WebAssembly:\n\(problems.screenful)"
      case .unsupported(let missing): reason = missing
      }
    }
    terminal.printStatus("The playground will play recordings, because \(reason)")
    return nil
  }
}
