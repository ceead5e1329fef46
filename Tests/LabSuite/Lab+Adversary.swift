import AuditRules
import Checkers
import Simulator
import Testing
import Vocabulary

extension Lab {
  /// Leaves new clusters to an `Adversary`. The seeds are fixed, so the result does not depend on the seed base.
  ///
  /// The attacks are few, and look only for a broken rule. If they find one, many more look for its harm.
  ///
  /// - Parameters:
  ///   - sizes: each number of servers, and how many attacks it gets.
  ///   - auditors: the rules on which a later lab depends.
  package func attack(
    _ sizes: KeyValuePairs<Int, UInt64>, checking auditors: [any Auditor] = [],
    at location: SourceLocation = #_sourceLocation
  ) {
    var lab = checkingOnlySafety
    lab.searchBudget = 20_000
    let scenario = Scenario<Server>(
      test: Test.current?.shortName ?? "?", absent: ServerSet(bits: .max),
      makeCluster: { [lab] run, trace in
        let setup = MixSetup(servers: run.servers, scope: audit ?? [], seed: run.seed)
        var settings = setup.settings
        // Attacks are short, so servers must compact early and often.
        settings.snapshots.interval = run.seed.isMultiple(of: 3) ? nil : 40
        settings.snapshots.maxLogSize = 0
        if audit?.contains(.reads) == true { settings.reads.mode = run.seed % 3 == 1 ? .readIndex : .lease }
        if run.seed % 4 == 0 { settings.service.sessions = SessionLimits(count: 1) }
        if run.seed % 4 == 1 { settings.service.sessions = SessionLimits(count: 2, resultSize: 0) }
        let hasSpareServers = schedules.requests.handler(for: .change(.add(1))) != nil && run.seed.isMultiple(of: 2)
        return lab.cluster(
          for: run, voters: hasSpareServers ? setup.voters : nil, settings: settings, link: Link(), trace: trace)
      },
      script: lab.ignoringToleratedFailures { cluster in
        cluster.auditors += auditors
        schedules.users?.join(&cluster)
        try cluster.attack(schedules, seed: cluster.simulation.world.random.next())
        try schedules.checkHistory?(cluster)
      })
    for (servers, count) in sizes {
      lab.fixedSeeds = Array(1...count)
      lab.examine(scenario, servers: servers, seeds: 0, covering: [], at: location)
    }
  }
}
