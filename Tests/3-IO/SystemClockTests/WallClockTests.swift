import Glibc
import SystemClock
import Testing
import Units

@Test func theWallClockCountsMicrosecondsSince1970() {
  let seconds = Int64(time(nil))
  #expect(abs(WallClock.now.microseconds / 1_000_000 - seconds) < 60)
}
