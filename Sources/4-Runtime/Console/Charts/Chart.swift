import Units

/// A column chart with two axes. Shapes are positioned in percent and labels are HTML, so the chart
/// fits any width without stretching its text.
struct Chart {
  /// The number of labels on the x axis. The number of columns must be a multiple of it.
  private static let segments = 6
  private static let height: Int64 = 120

  private let count: Int
  private let scale: ChartScale
  private var shapes = HTML()

  init(columns: Int, _ scale: ChartScale) { (count, self.scale) = (columns, scale) }

  /// Adds a column with `title` as its tooltip.
  mutating func add(_ index: Int, _ parts: HTML, title: String, target: Link?) {
    let content: HTML = """
      <title>\(title)</title><rect class="slot" x="\(percent(index * 10))" width="\(percent(10))" \
      height="\(Chart.height)"/>\(parts)
      """
    shapes +=
      target.map { #"<a href="\#($0)" tabindex="-1">\#(content)</a>"# } ?? "<g>\(content)</g>"
  }

  /// Returns stacked bars. Each has a minimum height, so that one failure among thousands is
  /// visible.
  func stack(_ index: Int, _ parts: [(look: String, value: Int64)]) -> HTML {
    var (sum, bottom, bars) = (Int64(0), Chart.height, HTML())
    for part in parts {
      sum += part.value
      let top = min(bottom - 2, level(sum))
      bars += """
        <rect class="\(part.look)" x="\(percent(index * 10 + 1))" y="\(top)" width="\(percent(8))" \
        height="\(bottom - top)"/>
        """
      bottom = top
    }
    return bars
  }

  func sign(_ index: Int, _ text: String, look: String, above value: Int64) -> HTML {
    #"<text class="\#(look)" x="\#(middle(index))" y="\#(level(value) - 4)">\#(text)</text>"#
  }

  /// Returns a dot at `mean` on a line from `low` to `high`.
  func spread(_ index: Int, low: Int64, mean: Int64, high: Int64) -> HTML {
    let x = middle(index)
    return """
      <line class="spread" x1="\(x)" x2="\(x)" y1="\(level(low))" y2="\(level(high))"/>\
      <circle cx="\(x)" cy="\(level(mean))" r="3"/>
      """
  }

  /// - Parameter keys: the legend. It includes the totals, because screen readers and keyboards
  ///   cannot reach the plot.
  func html(keys: [HTML], label: (_ index: Int) -> HTML) -> HTML {
    let lines = scale.ticks.dropFirst().map { tick -> HTML in
      #"<line x2="100%" y1="\#(level(tick.value))" y2="\#(level(tick.value))"/>"#
    }
    let values = scale.ticks.map { tick -> HTML in "<span>\(tick.text)</span>" }
    let times = (0..<Chart.segments).map { segment -> HTML in
      "<span>\(label(segment * count / Chart.segments))</span>"
    }
    return """
      <div class="chart card"><div class="plot" aria-hidden="true"><div class="y-axis">\(values)</div>\
      <svg height="\(Chart.height)">\(lines)\(shapes)</svg><div class="x-axis">\(times)</div></div>\
      <p class="keys">\(keys)</p></div>
      """
  }

  static func key(_ look: String, _ text: HTML) -> HTML {
    #"<span class="key \#(look)">\#(text)</span>"#
  }

  private func level(_ value: Int64) -> Int64 {
    Chart.height - (value * Chart.height + scale.top / 2) / scale.top
  }

  private func middle(_ index: Int) -> String { percent(index * 10 + 5) }

  /// Converts tenths of a column to a percentage of the chart's width.
  private func percent(_ tenths: Int) -> String {
    let parts = tenths * 1_000 / count
    return "\(parts / 100).\(parts / 10 % 10)\(parts % 10)%"
  }
}

/// An axis from zero to a round value, in at most four round steps.
struct ChartScale {
  let ticks: [(value: Int64, text: String)]
  let top: Int64

  init(count: Int64) { self.init(count, unit: 1, "") }

  /// Creates an axis whose values are milliseconds.
  init(duration: TimeSpan) {
    let units: [(size: Int64, name: String)] = [(3_600_000, " h"), (60_000, " min"), (1_000, " s")]
    let unit = units.first { duration.milliseconds > $0.size * 3 / 2 } ?? (1, " ms")
    self.init(duration.milliseconds, unit: unit.0, unit.1)
  }

  private init(_ highest: Int64, unit: Int64, _ name: String) {
    var power = unit
    while power * 20 < highest { power *= 10 }
    let step = [power, power * 2].first { $0 * 4 >= highest } ?? power * 5
    top = max(1, (highest + step - 1) / step) * step
    ticks = stride(from: 0, through: top, by: Int(step)).map {
      ($0, $0 == 0 ? "0" : ($0 / unit).grouped + name)
    }
  }
}
