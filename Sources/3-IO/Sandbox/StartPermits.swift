import CLinux
import Glibc
import Units

/// Lets a worker take back a start that it has sent to its supervisor, even if the supervisor hangs.
///
/// A permit is a number in memory that both processes share. A new process takes it just before it
/// runs its program, and the worker takes it to withdraw the attempt. Taking is atomic, so exactly one of
/// them succeeds. The type is safe because every index is reduced to the size of the mapping.
@safe public final class StartPermits {
  /// The number under which a supervisor inherits `descriptor`.
  static let inheritedDescriptor: Int32 = 3
  private static let capacity = 2 * SupervisorLoop.maxAttempts
  private static let size = capacity * MemoryLayout<UInt64>.size

  let descriptor: Int32
  private let slots: UnsafeMutablePointer<UInt64>
  private var last: UInt64 = 0

  public static func create() throws(SupervisorProcess.Failure) -> StartPermits {
    guard let file = try? Kernel.memoryFile(Bytes(repeating: 0, count: size)),
      let permits = StartPermits(descriptor: file)
    else {
      throw .init(description: "cannot share memory with its supervisor: \(Kernel.describe(errno))")
    }
    return permits
  }

  /// Returns nil if the descriptor is not that of a table of permits.
  init?(descriptor: Int32) {
    guard lseek(descriptor, 0, SEEK_END) == Self.size,
      let start = unsafe mmap(nil, Self.size, PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0),
      Int(bitPattern: start) != -1
    else { return nil }
    self.descriptor = descriptor
    unsafe slots = start.bindMemory(to: UInt64.self, capacity: Self.capacity)
  }

  deinit {
    _ = unsafe munmap(slots, Self.size)
    Kernel.close(descriptor)
  }

  /// Returns a new permit, or 0 if the table is full. A start with permit 0 cannot be withdrawn.
  public func issue() -> UInt64 {
    for _ in 0..<Self.capacity {
      last += 1
      if unsafe carillon_exchange(slot(of: last), 0, last) { return last }
    }
    return 0
  }

  /// Returns false if the permit has already been taken.
  public func take(_ permit: UInt64) -> Bool {
    unsafe permit != 0 && carillon_exchange(slot(of: permit), permit, 0)
  }

  func slot(of permit: UInt64) -> UnsafeMutablePointer<UInt64> {
    unsafe slots + Int(permit % UInt64(Self.capacity))
  }
}
