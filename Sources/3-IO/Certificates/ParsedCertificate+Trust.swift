import SwiftASN1
public import Units

extension ParsedCertificate {
  public var pem: Bytes {
    Bytes((PEMDocument(type: "CERTIFICATE", derBytes: der).pemString + "\n").utf8)
  }

  /// The certificate as `openssl x509 -addtrust serverAuth -addtrust clientAuth` writes it.
  /// BoringSSL treats such a certificate as a trust anchor, even if it is not self-signed.
  public var trustedPEM: Bytes {
    // SEQUENCE { SEQUENCE { 1.3.6.1.5.5.7.3.1, 1.3.6.1.5.5.7.3.2 } }
    let purpose: Bytes = [0x06, 0x08, 0x2B, 0x06, 0x01, 0x05, 0x05, 0x07, 0x03]
    var bytes = der + [0x30, 0x16, 0x30, 0x14]
    for last: UInt8 in [1, 2] { bytes += purpose + [last] }
    return Bytes((PEMDocument(type: "TRUSTED CERTIFICATE", derBytes: bytes).pemString + "\n").utf8)
  }
}
