import Testing
import Units

@testable import Certificates

/// Files in PEM form are read as other programs and editors write them.
@Suite struct PEMTests {
  /// 60 bytes, which are 80 characters in base64.
  static let content = Bytes(0..<60)
  static let base64 =
    "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8gISIjJCUmJygpKissLS4vMDEyMzQ1Njc4OTo7"

  static func part(_ body: String, label: String = "CERTIFICATE") -> String {
    "-----BEGIN \(label)-----\n\(body)\n-----END \(label)-----\n"
  }

  static func read(_ text: String) throws -> [PEMPart] {
    try PEMPart.all(in: Bytes(text.utf8), of: "a.pem")
  }

  @Test func partsAreFoundWhateverIsAroundThem() throws {
    let lines = "\(PEMTests.base64.prefix(64))\n\(PEMTests.base64.dropFirst(64))"
    let usual = PEMTests.part(lines)
    let forms = [
      usual, PEMTests.part(PEMTests.base64), "subject=CN = n1\n\n" + usual + "\nthe end",
      usual.replacing("\n", with: "\r\n"), usual.replacing("\n", with: "  \n\t"),
      PEMTests.part("Comment: by hand\n\n" + lines), "\u{FEFF}" + usual,
      // The last line may have no end.
      String(usual.dropLast()),
    ]
    for text in forms {
      let parts = try PEMTests.read(text)
      #expect(parts.map(\.label) == ["CERTIFICATE"], "\(text)")
      #expect(parts.first?.der == PEMTests.content, "\(text)")
    }
    let both = try PEMTests.read(usual + PEMTests.part("AAEC", label: "PRIVATE KEY") + usual)
    #expect(both.map(\.label) == ["CERTIFICATE", "PRIVATE KEY", "CERTIFICATE"])
    #expect(both[1].der == [0, 1, 2])
    #expect(try PEMTests.read("no part at all").isEmpty)
    let units = Bytes(usual.utf16.flatMap { [UInt8($0 & 0xff), UInt8($0 >> 8)] })
    #expect(try PEMPart.all(in: units, of: "a.pem").first?.der == PEMTests.content)
  }

  @Test func textIsReadBack() throws {
    let text = PEMPart.text("CERTIFICATE", PEMTests.content)
    #expect(try PEMPart.all(in: text + text, of: "a.pem").map(\.der).count == 2)
    #expect(String(decoding: text, as: UTF8.self).hasSuffix("-----END CERTIFICATE-----\n"))
  }

  @Test(
    arguments: [
      (
        "-----BEGIN CERTIFICATE-----\nAAEC\n",
        "a.pem is truncated in the middle of a CERTIFICATE block"
      ),
      (
        part("AAEC") + "-----BEGIN CERTIFICATE-----\nAA",
        "a.pem is truncated in the middle of a CERTIFICATE block"
      ),
      (
        "-----BEGIN CERTIFICATE-----\nAAEC\n" + part("AAEC"),
        "a.pem is truncated in the middle of a CERTIFICATE block"
      ),
      (part("AA*C"), "a.pem is damaged: its CERTIFICATE block is not valid base64"),
      (part("AAE"), "a.pem is damaged: its CERTIFICATE block is not valid base64"),
      (part(""), "a.pem is damaged: its CERTIFICATE block is not valid base64"),
    ] as [(String, String)])
  func damagedFilesAreRefused(_ text: String, _ sentence: String) {
    let problem = #expect(throws: CertificateProblem.self) { try PEMTests.read(text) }
    #expect(problem?.sentence == sentence)
  }

  @Test func bundleOfManyAuthoritiesIsRefused() {
    let text = String(repeating: PEMTests.part(PEMTests.base64), count: 10_000)
    let problem = #expect(throws: CertificateProblem.self) { try PEMTests.read(text) }
    #expect(problem?.sentence == "a.pem is larger than 64 KiB")
  }

  @Test(arguments: [
    part("AAEC", label: "ENCRYPTED PRIVATE KEY"),
    part("Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAEC", label: "RSA PRIVATE KEY"),
  ])
  func encryptedKeyIsNamedAsSuch(_ text: String) {
    let problem = #expect(throws: CertificateProblem.self) {
      try PrivateKey.all(inPEM: Bytes(text.utf8), of: "key.pem")
    }
    #expect(problem?.sentence.hasPrefix("key.pem is encrypted") == true, "\(problem as Any)")
  }
}
