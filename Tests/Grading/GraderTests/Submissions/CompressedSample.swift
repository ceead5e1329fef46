import Foundation

/// Data that other programs have compressed.
enum CompressedSample {
  static func bytes(_ base64: String) -> [UInt8] { Data(base64Encoded: base64).map { [UInt8]($0) } ?? [] }

  /// The squares 0, 1, 4, …, separated by spaces.
  static let squares = Array((0..<150).map { "\($0 * $0)" }.joined(separator: " ").utf8)
  /// `squares` as zlib compresses it, with dynamic Huffman codes.
  static let deflatedSquares = bytes(
    "JZLJAQMxCANbcQnmWI7+G8vI+cRkLWAQvsdOnj1Wx78TdXJP5Rk7du8x58zkFsUiQeMf5+wJT/Rko8vknDyf7/m6TqErzuZ/"
      + "8324X3RbqkuiXSqYUcpU05ziFuqSavepbwmgRNIQ2aQYIPQrChOx3z0eN4/nNcjI8FLU+ja6XXShjKC+oCEP6kVSOdQjmm4x"
      + "9I2FIC8sKaoM+DIhzYI5W9NqjO8yz2caODQxN+fTzF8rWr7V5ZYsw00y6iO3mio11Ov7yRwymp6nP/p2Q9ALy8j6cfgmtYuC"
      + "eQb61RwoiKDETabcuW9XMuv6i/PK4EKBzYjNlGfmoTjlo5UstZG7/t90yHP/ZL+3NuH7lvL2E/m9BWlrsVpgWr23oVwoFc9o"
      + "deTxGxhhzxP7RnG97xXS1NOXrLR+dTpVs1/9XvWa15elK348e8W2j3Pf41jxMzOz+NVcflsPxP4vJPRETD64knkuaH8=")

  /// "a rose is a rose is a rose", with fixed Huffman codes.
  static let deflatedRose = bytes("S1Qoyi9OVcgsVkhEYwEA")

  /// A zip archive that was written into a pipe: the sizes follow the file's data.
  static let streamedZip = bytes(
    "UEsDBBQACAAIAAAAIQAAAAAAAAAAAAAAAAAkAAAATGFicy8xLUxlYWRlckVsZWN0aW9uL0VsZWN0aW9uLnN3aWZ0Ky4pKk0uUXDNSU0uyczP"
      + "U6iu5SomSggAUEsHCOJO5xQYAAAAOQAAAFBLAQIUAxQACAAIAAAAIQDiTucUGAAAADkAAAAkAAAAAAAAAAAAAACAAQAAAABMYWJzLzEtTGVh"
      + "ZGVyRWxlY3Rpb24vRWxlY3Rpb24uc3dpZnRQSwUGAAAAAAEAAQBSAAAAagAAAAAA")
}
