import Vocabulary

/// A server whose files the host must treat as opaque.
protocol HasOwnFiles {}

/// Adapts a server with a student's own storage format, by adding a prefix to the names of its files.
///
/// The server may then use any name, including those of the host's files, and sees no files but its own. It rewrites
/// its journal on the event loop, because the host cannot prepare one in the background.
package struct WithOwnFiles<Inner: LeadershipTransferring>: EffectFilter, ProcessServer, HasOwnFiles {
  package var inner: Inner

  package init(_ inner: Inner, in configuration: Configuration) { self.inner = inner }

  package static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect]) {
    let image = DiskImage(files: DiskWrite.files(withPrefix: OwnFormat.prefix, among: disk.files))
    let (inner, effects) = try Inner.boot(id, in: configuration, settings: settings, from: image)
    let server = Self(inner, in: configuration)
    return (server, server.process(effects))
  }

  package func process(_ effects: [Effect]) -> [Effect] {
    effects.map { if case .write(let write) = $0 { .write(write.prefixed(with: OwnFormat.prefix)) } else { $0 } }
  }
}

extension WithOwnFiles: TakesBatches where Inner: TakesBatches {}
extension WithOwnFiles: HasKeySpace where Inner: HasKeySpace {}
