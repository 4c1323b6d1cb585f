/// The work that checks may still do. A unit is one state of a pattern at one character, about ten
/// nanoseconds; everything else is counted in multiples of that.
public struct WorkBudget: Hashable, Sendable {
  public private(set) var units: Int

  /// A check has stopped without a result.
  public enum Exceeded: Error, Hashable, Sendable {
    case work
    /// Too many schemas inside each other apply to one value.
    case depth
  }

  public init(units: Int) { self.units = units }

  /// The cost of one schema at one value, and of one look at a member or an item.
  static let step = 16

  @inline(__always)
  public mutating func spend(_ cost: Int) throws(Exceeded) {
    units -= cost
    if units < 0 { throw .work }
  }
}
