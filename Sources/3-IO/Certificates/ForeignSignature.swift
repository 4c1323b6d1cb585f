import Crypto
import CryptoExtras
import SwiftASN1
import Units
import X509

/// The signature of a certificate that swift-certificates refuses to read because of its algorithm.
/// RSASSA-PSS (RFC 4055) is checked here, with the parameters that BoringSSL accepts.
struct ForeignSignature {
  private enum Hash { case sha256, sha384, sha512 }

  static let supported =
    """
    have it signed with ECDSA, Ed25519 or RSA, using SHA-256, SHA-384 or SHA-512; with \
    RSASSA-PSS, the salt must be as long as the hash (openssl: -sigopt rsa_pss_saltlen:digest)
    """

  private static let pss: ASN1ObjectIdentifier = [1, 2, 840, 113_549, 1, 1, 10]
  private static let sha256WithRSA: ASN1ObjectIdentifier = [1, 2, 840, 113_549, 1, 1, 11]
  private static let mgf1: ASN1ObjectIdentifier = [1, 2, 840, 113_549, 1, 1, 8]
  private static let hashes: [(id: ASN1ObjectIdentifier, hash: Hash, length: Int)] = [
    ([2, 16, 840, 1, 101, 3, 4, 2, 1], .sha256, 32),
    ([2, 16, 840, 1, 101, 3, 4, 2, 2], .sha384, 48),
    ([2, 16, 840, 1, 101, 3, 4, 2, 3], .sha512, 64),
  ]

  /// The certificate's fields in the library's representation. Its signature is a placeholder that
  /// proves nothing.
  let fields: Certificate
  private let algorithm: ASN1ObjectIdentifier
  /// Nil if the signature cannot be checked.
  private let hash: Hash?
  private let bytes: ArraySlice<UInt8>

  init(der: Bytes) throws {
    let parts = try ForeignSignature.children(of: DER.parse(der))
    guard parts.count == 3 else { throw ForeignSignature.malformed }
    let identifier = ForeignSignature.children(of: parts[1])
    // The signed part repeats the algorithm (RFC 5280, section 4.1.1.2).
    let signed = ForeignSignature.children(of: parts[0]).first { $0.identifier == .sequence }
    guard let first = identifier.first, signed?.encodedBytes == parts[1].encodedBytes else {
      throw ForeignSignature.malformed
    }
    algorithm = try ASN1ObjectIdentifier(derEncoded: first)
    bytes = try ASN1BitString(derEncoded: parts[2]).bytes
    hash =
      algorithm == ForeignSignature.pss && identifier.count == 2
      ? try? ForeignSignature.hash(inParameters: identifier[1]) : nil
    var standIn = DER.Serializer()
    try standIn.appendConstructedNode(identifier: .sequence) { coder in
      coder.serializeRawBytes(parts[0].encodedBytes)
      try coder.appendConstructedNode(identifier: .sequence) { coder in
        try coder.serialize(ForeignSignature.sha256WithRSA)
        try coder.serialize(ASN1Null())
      }
      try coder.serialize(ASN1BitString(bytes: [0]))
    }
    fields = try Certificate(derEncoded: standIn.serializedBytes)
  }

  /// The algorithm's description if TLS cannot verify it, and otherwise nil.
  var unsupportedName: String? {
    guard hash == nil else { return nil }
    return algorithm == ForeignSignature.pss
      ? "RSASSA-PSS with an unsupported hash or salt length"
      : "the unsupported algorithm \(algorithm)"
  }

  func isMade(by signer: Certificate.PublicKey) -> Bool {
    guard let hash, let key = _RSA.Signing.PublicKey(signer) else { return false }
    let signature = _RSA.Signing.RSASignature(rawRepresentation: bytes)
    let signed = fields.tbsCertificateBytes
    return switch hash {
    case .sha256: key.isValidSignature(signature, for: SHA256.hash(data: signed), padding: .PSS)
    case .sha384: key.isValidSignature(signature, for: SHA384.hash(data: signed), padding: .PSS)
    case .sha512: key.isValidSignature(signature, for: SHA512.hash(data: signed), padding: .PSS)
    }
  }

  /// Reads `RSASSA-PSS-params`. The mask must use the message's hash, and the salt must be as long
  /// as that hash.
  private static func hash(inParameters node: ASN1Node) throws -> Hash? {
    var fields: [UInt: ASN1Node] = [:]
    for field in children(of: node) {
      fields[field.identifier.tagNumber] = children(of: field).first
    }
    guard let message = fields[0], let mask = fields[1].map(children), mask.count == 2,
      let salt = fields[2], try ASN1ObjectIdentifier(derEncoded: mask[0]) == mgf1,
      try fields[3].map({ try Int(derEncoded: $0) }) ?? 1 == 1
    else { return nil }
    let ids = try [message, mask[1]].map {
      try children(of: $0).first.map { try ASN1ObjectIdentifier(derEncoded: $0) }
    }
    let length = try Int(derEncoded: salt)
    return hashes.first { ids == [$0.id, $0.id] && length == $0.length }?.hash
  }

  private static func children(of node: ASN1Node) -> [ASN1Node] {
    guard case .constructed(let nodes) = node.content else { return [] }
    return Array(nodes)
  }

  private static var malformed: ASN1Error { .invalidASN1Object(reason: "not a certificate") }
}
