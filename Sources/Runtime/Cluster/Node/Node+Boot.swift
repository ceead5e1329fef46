import Vocabulary

extension Node {
  /// Starts the server of each group from a folder. It writes nothing.
  static func boot(
    from folder: inout DataFolder, _ plan: NodeConfiguration
  ) throws(DiskFailure) -> [HostedServer<Server>] {
    func failure(_ reason: String) -> DiskFailure {
      DiskFailure("\(plan.id) cannot start from \(plan.folder): \(reason)")
    }
    var servers: [HostedServer<Server>] = []
    for group in 0..<plan.groups {
      do throws(BootFailure) {
        let image = folder.image(of: group)
        let (server, effects) = try Server.boot(
          plan.id, in: folder.record.initialConfiguration, settings: plan.settings, from: image)
        let committed = folder.record.watermarks[plan.id]?[group]?.index ?? .zero
        servers.append(HostedServer(of: group, server, effects, committedThrough: committed, settings: plan.settings))
        servers[group].storeLimit.maxSize = plan.maxStoreSize
      } catch {
        throw failure(error.description)
      }
    }
    for hosted in servers {
      try folder.check(hosted.server.persistent, endingAt: LogEnd(recovered: hosted.server.status), of: hosted.group)
    }
    folder.releaseJournals()
    for hosted in servers where hosted.server.base != .origin && hosted.effects.supersedes(.work) {
      // This step restores the snapshot of a `PacedServer`.
      hosted.work(until: .now)
      if let reason = hosted.failure { throw failure(reason) }
    }
    return servers
  }
}
