import CoreMetrics
import SystemClock
import Testing
import Units

@testable import Telemetry

@Suite struct MetricsTextTests {
  static func page(_ write: (inout MetricsText) -> Void) -> [String] {
    var text = MetricsText()
    write(&text)
    #expect(text.bytes.last ?? 10 == 10, "the last line ends with a line feed")
    return text.bytes.split(separator: 10).map { String(decoding: $0, as: UTF8.self) }
  }

  static func samples(_ registry: MetricsRegistry) -> [String] {
    page(registry.write).filter { !$0.hasPrefix("#") }
  }

  @Test(
    arguments: [
      (0, "0"), (-0.0, "0"), (-3, "-3"), (0.25, "0.25"), (0.00001, "1e-05"), (1e30, "1e+30"),
      (1_800_000_000_000, "1800000000000"), (.infinity, "+Inf"), (-.infinity, "-Inf"),
      (.nan, "NaN"),
    ] as [(Double, String)])
  func numbers(value: Double, text: String) { #expect(MetricsText.text(of: value) == text) }

  @Test(arguments: [
    ("plain", "plain"), ("", ""), ("a\"b", #"a\"b"#), (#"a\n"#, #"a\\n"#), ("räck 🔔", "räck 🔔"),
    ("x\"} 1\nforged 2", #"x\"} 1\nforged 2"#), ("\"\u{301}", "\\\"\u{301}"),
  ])
  func labelValuesAreEscaped(value: String, escaped: String) {
    let family = MetricFamily("m", .gauge, labels: ["a", "b"], "Help.")
    let lines = Self.page { $0.add(family, [value, "x"], 1) }
    #expect(lines.dropFirst(2) == ["m{a=\"\(escaped)\",b=\"x\"} 1"])
  }

  @Test func familyHasOneHeader() {
    let first = MetricFamily("a_total", .counter, labels: ["l"], "A \"b\" \\ c\nd")
    let lines = Self.page { text in
      text.add(first, ["x"], count: 1)
      text.add(first, ["y"], flag: false)
      text.add(MetricFamily("b_seconds", .gauge, "B."), duration: .milliseconds(1_500))
    }
    #expect(
      lines == [
        #"# HELP a_total A "b" \\ c\nd"#, "# TYPE a_total counter", #"a_total{l="x"} 1"#,
        #"a_total{l="y"} 0"#, "# HELP b_seconds B.", "# TYPE b_seconds gauge", "b_seconds 1.5",
      ])
  }

  @Test func bucketsAreCumulativeAndIncludeTheirBound() {
    let plain = MetricFamily("p", .histogram([]), "P.")
    let family = MetricFamily("h", .histogram([0.5, 2]), labels: ["l"], "H.")
    let registry = MetricsRegistry([family, plain])
    let timer = family.timer(["\""], from: registry)
    for milliseconds in [-1, 500, 750, 4_000] { timer.recordMilliseconds(milliseconds) }
    let recorder = Recorder(label: "p", factory: registry)
    for value in [3, .nan, .infinity] as [Double] { recorder.record(value) }
    #expect(
      Self.samples(registry) == [
        #"h_bucket{l="\"",le="0.5"} 2"#, #"h_bucket{l="\"",le="2"} 3"#,
        #"h_bucket{l="\"",le="+Inf"} 4"#, #"h_sum{l="\""} 5.25"#, #"h_count{l="\""} 4"#,
        #"p_bucket{le="+Inf"} 1"#, "p_sum 3", "p_count 1",
      ])
  }

  @Test func onlyWhatIsDeclaredIsPrinted() {
    let family = MetricFamily("c", .counter, labels: ["l"], "C.")
    let registry = MetricsRegistry([family, MetricFamily("g", .gauge, "G.")])
    Counter(label: "unknown", factory: registry).increment()
    Counter(label: "c", dimensions: [("other", "x")], factory: registry).increment()
    Counter(label: "g", factory: registry).increment()
    #expect(Self.page(registry.write) == [])
    let counter = family.counter(["x"], from: registry)
    counter.increment(by: -5)
    for _ in 0..<2 { family.counter(["x"], from: registry).increment() }
    Gauge(label: "g", factory: registry).record(-1.5)
    #expect(Self.samples(registry) == [#"c{l="x"} 2"#, "g -1.5"])
    counter.destroy()
    #expect(Self.samples(registry) == ["g -1.5"])
  }

  @Test func seriesOfAFamilyAreBounded() {
    let family = MetricFamily("c", .counter, labels: ["l"], "C.")
    let registry = MetricsRegistry([family], seriesLimit: 3)
    for number in 0..<5 { family.counter(["\(number)"], from: registry).increment() }
    #expect(Self.samples(registry).count == 3)
  }

  @Test func threadsLoseNoUpdate() async {
    let family = MetricFamily("h", .histogram([]), "H.")
    let registry = MetricsRegistry([family])
    await withDiscardingTaskGroup { tasks in
      for _ in 0..<4 {
        tasks.addTask {
          let timer = family.timer(from: registry)
          for _ in 0..<10_000 { timer.recordSeconds(1) }
        }
      }
    }
    #expect(Self.samples(registry).suffix(2) == ["h_sum 40000", "h_count 40000"])
  }

  @Test func processFieldsFollowAnyProgramName() throws {
    let line = "7 (a) b) " + (3...52).map(String.init).joined(separator: " ") + "\n"
    let stat = try #require(ProcessMetrics.Stat(Bytes(line.utf8)))
    #expect(
      [stat.threads, stat.startTicks, stat.virtualBytes, stat.residentPages] == [20, 22, 23, 24])
    for short in ["", "7 (a)", "7 (a) S 1 2"] {
      #expect(ProcessMetrics.Stat(Bytes(short.utf8)) == nil)
    }
    #expect(ProcessMetrics.listOpenFiles() ?? 0 >= 3)
    let start = Self.page(ProcessMetrics.write).first { $0.hasPrefix("process_start_time") }
    let seconds = try #require(start?.split(separator: " ").last.flatMap { Double($0) })
    #expect((-2...3_600).contains(Double(WallClock.now.seconds) - seconds))
  }
}
