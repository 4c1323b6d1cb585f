import Testing
import Units

@testable import Certificates

/// Hosts in certificates and in addresses are the same if they mean the same.
@Suite struct HostNameTests {
  @Test(arguments: [
    ("10.0.0.1", "10.0.0.1"), ("::ffff:10.0.0.1", "10.0.0.1"), ("::FFFF:0a00:0001", "10.0.0.1"),
    ("[::1]", "::1"), ("0:0:0:0:0:0:0:1", "::1"), ("2001:DB8::0:1", "2001:db8::1"),
    ("fe80::1%eth0", "fe80::1"), ("N1.Example.", "n1.example"), ("*.example", "*.example"),
    ("n1", "n1"), ("my_host-1", "my_host-1"),
  ])
  func hostsHaveOneSpelling(_ text: String, _ expected: String) throws {
    let host = try #require(HostName(text))
    #expect(host.description == expected)
    #expect(HostName(host.description) == host)
  }

  @Test(arguments: [
    "", ".", "*", "a..b", "n1:7600", "10.0.0.1:7600", "[n1]", "http://n1", "n 1", "münchen",
    // Octal for some programs, and three or five parts for none.
    "010.0.0.1", "10.0.0", "10.0.0.1.5", "256.0.0.1", "1", "::g", "10.0.0.1\0.example",
    "a.*.example", String(repeating: "a", count: 64),
    String(repeating: "abcdefg.", count: 32) + "example",
  ])
  func textThatIsNoHostIsRefused(_ text: String) { #expect(HostName(text) == nil) }

  @Test(arguments: [
    ("*.example", "n1.example", true), ("*.example", "N1.EXAMPLE.", true),
    ("*.example", "a.n1.example", false), ("*.example", "example", false),
    ("*.example", "n1.example.org", false), ("n1.example", "n1.example", true),
    ("n1.example", "n2.example", false), ("n1", "n1.example", false),
    ("10.0.0.1", "::ffff:10.0.0.1", true), ("10.0.0.1", "10.0.0.10", false),
    ("::1", "[0::1]", true), ("::1", "127.0.0.1", false),
  ])
  func wildcardCoversOneLabel(_ pattern: String, _ host: String, _ isCovered: Bool) throws {
    let (pattern, host) = (try #require(HostName(pattern)), try #require(HostName(host)))
    #expect(pattern.covers(host) == isCovered)
  }
}
