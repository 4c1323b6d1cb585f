import SwiftASN1
import Units

/// One block of a PEM file (RFC 7468): Base64 between two lines that name its type.
struct PEMPart: Sendable {
  var label: String
  /// Empty if the part is encrypted.
  var der: Bytes
  var isEncrypted = false

  /// Returns the blocks in order. Accepts text between the blocks, `\r\n` line endings and lines of
  /// any length.
  static func all(in text: Bytes, of file: String) throws(CertificateProblem) -> [PEMPart] {
    guard text.count <= FileSystem.maxBytes else { throw FileSystem.tooLarge(file) }
    // Windows may save text as UTF-16. In a legacy code page, only the text between the blocks is
    // not valid UTF-8.
    let decoded = (try? TextFileDecoder.utf8(text)) ?? text
    var parts: [PEMPart] = []
    var open: (label: String, base64: String, isEncrypted: Bool)?
    for bytes in decoded.split(whereSeparator: { $0 == 0x0A || $0 == 0x0D }) {
      let line = PEMPart.trim(bytes)
      if var part = open {
        if line == "-----END \(part.label)-----" {
          try parts.append(
            PEMPart(part.label, part.base64, isEncrypted: part.isEncrypted, of: file))
          open = nil
          continue
        }
        guard !line.hasPrefix("-----") else { throw truncated(file, part.label) }
        if line.contains(":") {
          // A header of RFC 1421, as in `Proc-Type: 4,ENCRYPTED`.
          if line.hasSuffix("ENCRYPTED") { part.isEncrypted = true }
        } else {
          part.base64 += line
        }
        open = part
      } else if line.hasPrefix("-----BEGIN "), line.hasSuffix("-----"), line.utf8.count > 16 {
        let label = String(line.dropFirst(11).dropLast(5))
        open = (label, "", label == "ENCRYPTED PRIVATE KEY")
      }
    }
    if let part = open { throw truncated(file, part.label) }
    return parts
  }

  private init(
    _ label: String, _ base64: String, isEncrypted: Bool, of file: String
  ) throws(CertificateProblem) {
    self.label = label
    self.isEncrypted = isEncrypted
    der = []
    if isEncrypted { return }
    // The library only decodes lines of 64 characters.
    var lines = ["-----BEGIN \(label)-----"]
    var rest = base64[...]
    while !rest.isEmpty {
      lines.append(String(rest.prefix(64)))
      rest = rest.dropFirst(64)
    }
    lines.append("-----END \(label)-----")
    do {
      der = try PEMDocument(pemString: lines.joined(separator: "\n")).derBytes
    } catch {
      throw CertificateProblem("\(file) is damaged: its \(label) block is not valid base64")
    }
  }

  private static func truncated(_ file: String, _ label: String) -> CertificateProblem {
    CertificateProblem(
      "\(file) is truncated in the middle of a \(label) block", hint: "copy the file again")
  }

  private static func trim(_ line: Bytes.SubSequence) -> String {
    let isSpace = { (byte: UInt8) in byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") }
    let end = line.lastIndex { !isSpace($0) }.map { $0 + 1 } ?? line.startIndex
    return String(decoding: line[..<end].drop(while: isSpace), as: UTF8.self)
  }

  /// The block in the standard layout that every program can read.
  var text: Bytes { PEMPart.text(label, der) }

  static func text(_ label: String, _ der: Bytes) -> Bytes {
    Bytes((PEMDocument(type: label, derBytes: der).pemString + "\n").utf8)
  }
}
