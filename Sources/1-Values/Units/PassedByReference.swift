/// A field that prevents a large struct from being copied when it is only read.
///
/// The compiler passes a struct by value if it knows the complete layout. Each call of a
/// nonmutating method from a mutating one would then copy the whole consensus core, several times
/// per step. A struct with a field of unknown layout is passed by address instead. A real copy of
/// such a struct costs more, because each reference in it is retained. So read it in place instead
/// of taking it out of an array, capturing it in a closure or calling it through an optional.
public struct PassedByReference: Sendable {
  private let unknown: any Sendable = ()

  public init() {}
}
