import Format1
import Vocabulary

extension ServiceServer {
  /// Upgrades a journal from the first release of the course, which is not part of the lesson. The session lifetime and
  /// the maximum number of sessions in `settings` must match the values that the cluster used.
  ///
  /// - Throws: `BootFailure` if the snapshot does not begin with sessions in format 1.
  public static func upgradeFormat1(_ state: PersistentState, settings: Settings) throws(BootFailure) -> PersistentState
  {
    let configured = settings.service.sessions
    var limits: [UInt8] = []
    limits.append(limits: SessionLimits(lifetime: configured.lifetime, count: configured.count, resultSize: .max))
    return try Format1Service.converting(state, limits: limits)
  }
}
