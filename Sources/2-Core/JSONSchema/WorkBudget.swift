/// The amount of work that validation may still do. One unit is one pattern state at one character,
/// which takes about ten nanoseconds. All other work is counted in multiples of that unit.
public struct WorkBudget: Hashable, Sendable {
  public private(set) var units: Int

  /// The reason why validation stopped without a result.
  public enum Exceeded: Error, Hashable, Sendable {
    case work
    /// The schemas that apply to a value are nested too deeply.
    case depth
  }

  public init(units: Int) { self.units = units }

  /// The cost of applying one schema to one value, or of visiting one property or item.
  static let step = 16

  @inline(__always)
  public mutating func spend(_ cost: Int) throws(Exceeded) {
    units -= cost
    if units < 0 { throw .work }
  }
}
