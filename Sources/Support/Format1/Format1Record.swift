// The Format1 module converts the contents of journals in format 1. The host calls it before a server sees its disk
// (see `Format1Journal` in the module Cluster). `Notes/reference/upgrading.md` describes the upgrade.

import Bytes
import Vocabulary

/// A journal record in format 1, whose configurations have no learners.
package enum Format1Record {
  /// The record and entry kinds needed to locate configurations during conversion.
  private enum Kind {
    static let append: UInt8 = 2
    static let snapshot: UInt8 = 4
    static let command: UInt8 = 1
    static let configuration: UInt8 = 2
  }

  /// Converts a record to the current format. Decoding it validates the result.
  package static func converting(_ record: ArraySlice<UInt8>) throws(Undecodable) -> [UInt8] {
    var reader = ByteReader(record)
    let kind = try reader.byte()
    var converted = [kind]
    switch kind {
    case Kind.append:
      converted += try reader.slice(8)
      while !reader.isAtEnd { converted += try entry(from: &reader) }
    case Kind.snapshot:
      converted += try reader.slice(16)
      converted += try configuration(from: &reader)
    default: break
    }
    return converted + reader.remainder()
  }

  private static func entry(from reader: inout ByteReader) throws(Undecodable) -> [UInt8] {
    var converted = try reader.bytes(8)
    let kind = try reader.byte()
    converted.append(kind)
    switch kind {
    case Kind.command:
      let length: UInt32 = try reader.number()
      converted.append(number: length)
      converted += try reader.slice(Int(clamping: length))
    case Kind.configuration: converted += try configuration(from: &reader)
    default: break
    }
    return converted
  }

  private static func configuration(from reader: inout ByteReader) throws(Undecodable) -> [UInt8] {
    let groupCount = try reader.byte()
    var converted = [groupCount]
    converted += try reader.slice(8 * Int(groupCount))
    converted.append(number: ServerSet().bits)
    return converted
  }
}
