import Vocabulary

extension Node {
  /// Starts the server of each group from a folder. It writes nothing.
  static func boot(
    from folder: inout DataFolder, _ configuration: NodeConfiguration
  ) throws(DiskFailure) -> [HostedServer<Server>] {
    func failure(_ reason: String) -> DiskFailure {
      DiskFailure("\(configuration.id) cannot start from \(configuration.folder): \(reason)")
    }
    var servers: [HostedServer<Server>] = []
    for group in 0..<configuration.groups {
      do throws(BootFailure) {
        let image = folder.image(of: group)
        let (server, effects) = try Server.boot(
          configuration.id, in: folder.record.initialConfiguration, settings: configuration.groupSettings,
          upgrading: image)
        folder.releaseJournal(of: group)
        let committed = folder.record.watermarks[configuration.id]?[group]?.index ?? .zero
        servers.append(
          HostedServer(of: group, server, effects, committedThrough: committed, settings: configuration.settings))
        servers[group].retention = LogRetention(configuration.groupSettings.snapshots)
      } catch {
        throw failure(error.description)
      }
    }
    for hosted in servers {
      try folder.check(hosted.server.persistent, endingAt: LogEnd(recovered: hosted.server.status), of: hosted.group)
    }
    for hosted in servers where hosted.server.base != .origin && hosted.effects.supersedes(.work) {
      // This step restores the snapshot of a `PacedServer`.
      hosted.work(until: .now)
      if let reason = hosted.failure { throw failure(reason) }
    }
    return servers
  }
}
