import Glibc
import Telemetry
import Testing
import Units

@Test func theWallClockCountsMicrosecondsSince1970() {
  #expect(abs(WallClock.now.microseconds / 1_000_000 - Int64(unsafe time(nil))) < 60)
}
