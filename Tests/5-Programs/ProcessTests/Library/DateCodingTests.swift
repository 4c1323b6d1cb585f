import Foundation
import Testing

@testable import Carillon

@Suite struct DateCodingTests {
  @Test(arguments: [820_454_400.123_456_8, 820_454_400.999_999_9, -1_000_000_000.25])
  func dateArrivesAsItWasSent(seconds: Double) throws {
    let sent = Date(timeIntervalSinceReferenceDate: seconds)
    let received: Date = try JSONCoding.decode(JSONCoding.encode(sent, as: "result"), as: "result")
    #expect(received == sent)
  }

  @Test(arguments: [(0.0, ""), (0.123_456, ".123456")])
  func dateHasNoNeedlessDigits(seconds: Double, fraction: String) throws {
    let bytes = try JSONCoding.encode(Date(timeIntervalSince1970: seconds), as: "result")
    #expect(String(decoding: bytes, as: UTF8.self) == #""1970-01-01T00:00:00\#(fraction)Z""#)
  }
}
