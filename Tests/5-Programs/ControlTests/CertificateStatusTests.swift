import Messages
import TestKit
import Testing
import Units

@testable import Control

@Test func statusNamesTheCertificateThatEndsFirst() {
  let now = time("2026-03-01T12:00:00Z")
  func term(_ use: CertificateTerm.Use, days: Int64) -> CertificateTerm {
    CertificateTerm(use: use, subject: "CN=web", startTime: now, endTime: now + .hours(24 * days))
  }
  var status = ClusterStatus()
  status.time = now
  status.members = [ClusterMember(name: "n1"), ClusterMember(name: "n2")]
  #expect(CertificateText.firstToEnd(in: status) == nil)
  status.members[0].certificates = [term(.node, days: 300)]
  status.members[1].certificates = [term(.console, days: 2), term(.node, days: 200)]
  #expect(
    CertificateText.firstToEnd(in: status)
      == "CERTIFICATES  first to expire: the console's certificate 'CN=web' of n2 expires in 2 days, on "
      + "2026-03-03")
}
