/// Boxes on a grid with arrows between them, as SVG.
enum GraphPicture {
  typealias Cell = GraphLayout.Cell

  /// The sizes of a box and of the grid, in pixels. Five columns fit a page that is 1,280 pixels
  /// wide.
  static let width = 204
  static let height = 40
  private static let gap = 40
  private static let rowStep = 52
  private static let margin = 20

  static func frame(
    _ label: String, key: String = "graph", _ cells: [Cell], arrows: [HTML], boxes: [HTML],
    width: Int = width
  ) -> HTML {
    let corners = cells.map { corner($0, width) }
    let right = (corners.map(\.x).max() ?? 0) + width + margin
    let bottom = (corners.map(\.y).max() ?? 0) + rowStep
    return """
      <div class="flow" data-key="\(key)"><svg width="\(right)" height="\(bottom)" role="group" \
      aria-label="\(label)"><g aria-hidden="true">\(arrows)</g>\(boxes)</svg></div>
      """
  }

  /// Returns the attribute that positions the element around a box.
  static func position(_ cell: Cell, width: Int = width) -> HTML {
    #"transform="translate(\#(corner(cell, width).x) \#(corner(cell, width).y))""#
  }

  static func box(_ name: String, about: String, isRound: Bool = false, width: Int = width) -> HTML
  {
    let maxLetters = width * 2 / 15
    return """
      \(if: name.count > maxLetters, "<title>\(name)</title>")\
      <rect width="\(width)" height="\(height)" rx="\(isRound ? height / 2 : 6)"/>\
      <text x="\(width / 2)" y="17">\(shortened(name, maxLetters))</text> \
      <text x="\(width / 2)" y="32">\(shortened(about, maxLetters))</text>
      """
  }

  static func arrow(from start: Cell, to end: Cell, width: Int = width) -> HTML {
    let (from, to) = (corner(start, width), corner(end, width))
    let (startX, startY) = (from.x + width, from.y + height / 2)
    let (endX, endY) = (to.x, to.y + height / 2)
    let bend = gap / 2
    // An arrow that skips a column runs between two rows, so that it crosses no box.
    let way =
      to.x - from.x == width + gap
      ? "C\(startX + bend) \(startY) \(endX - bend - 6) \(endY) \(endX - 6) \(endY)"
      : "h10v-\(rowStep / 2)H\(endX - 14)V\(endY)"
    return """
      <path d="M\(startX) \(startY)\(way)H\(endX - 2)"/><path d="M\(endX) \(endY)l-7-4v8z"/>
      """
  }

  private static func corner(_ cell: Cell, _ width: Int) -> (x: Int, y: Int) {
    (margin + cell.column * (width + gap), rowStep - height + cell.row * rowStep)
  }

  private static func shortened(_ text: String, _ maxLetters: Int) -> String {
    text.count <= maxLetters
      ? text : "\(text.prefix(maxLetters / 2))…\(text.suffix(maxLetters / 2))"
  }
}
