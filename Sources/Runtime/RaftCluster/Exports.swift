// The types from other modules that a service needs. They are exported one by one, because `Vocabulary` also has a
// `Timer`, which would clash with Foundation's.

import Foundation

@_exported import struct Cluster.Address
@_exported import struct Cluster.ClusterFailure
@_exported import struct Cluster.NodeConfiguration
@_exported import struct Cluster.Password
import enum Cluster.StoreFailure
@_exported import enum Vocabulary.MembershipChange
@_exported import struct Vocabulary.ServerID
@_exported import struct Vocabulary.ServerSet

// The lessons stay within Embedded Swift, which has neither `Codable` nor Foundation, so the conformances are here.

extension ServerID: Codable {
  /// Decodes a server's number.
  public init(from decoder: any Decoder) throws {
    let number = try Int(from: decoder)
    guard let id = ServerID(exactly: number) else { throw decoder.invalid("\(number) is not a server ID") }
    self = id
  }

  /// Encodes the server's number.
  public func encode(to encoder: any Encoder) throws { try number.encode(to: encoder) }
}

extension Address: Codable {
  /// Decodes `host:port`.
  public init(from decoder: any Decoder) throws {
    let text = try String(from: decoder)
    do { try self.init(text) } catch { throw decoder.invalid(error.description) }
  }

  /// Encodes the address as `host:port`.
  public func encode(to encoder: any Encoder) throws { try description.encode(to: encoder) }
}

extension ClusterFailure: LocalizedError {
  /// The same text as `description`.
  public var errorDescription: String? { description }
}

extension StoreFailure: LocalizedError {
  /// The same text as `description`.
  public var errorDescription: String? { description }
}

extension Decoder {
  fileprivate func invalid(_ reason: String) -> DecodingError {
    .dataCorrupted(DecodingError.Context(codingPath: codingPath, debugDescription: reason))
  }
}
