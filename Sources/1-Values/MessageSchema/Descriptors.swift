internal import CWireMessages
package import Units

/// The serialized descriptors of all files, for `Schema` and for server reflection.
package enum Descriptors {
  /// The names of all files. Dependencies come before the files that import them.
  package static var fileNames: [String] {
    (0..<fileCount).map { name(of: $0) }
  }

  /// Returns the encoded `FileDescriptorProto` of a file, or nil if no file has that name. It takes
  /// linear time in the number of files.
  package static func file(named wanted: String) -> Bytes? {
    (0..<fileCount).first { name(of: $0) == wanted }.map { bytes(of: $0) }
  }

  /// Returns the descriptors of a file and of all files that it imports, each once and with the
  /// dependencies last.
  package static func files(for wanted: String) -> [Bytes] {
    guard let first = (0..<fileCount).first(where: { name(of: $0) == wanted }) else { return [] }
    var places = [first]
    var next = 0
    while next < places.count {
      for dependency in dependencies(of: places[next]) where !places.contains(dependency) {
        places.append(dependency)
      }
      next += 1
    }
    return places.map { bytes(of: $0) }
  }

  /// Returns the name of the file that declares a message, enum, service, method or extension. It
  /// uses a binary search.
  package static func file(declaring symbol: String) -> String? {
    let wanted = Array(symbol.utf8)
    var low = 0
    var high = carillon_symbol_count
    while low < high {
      let middle = (low + high) / 2
      let found = Array(symbolName(middle).utf8)
      if found == wanted {
        return name(of: Int(unsafe carillon_symbol_at(middle).pointee.file))
      }
      if found.lexicographicallyPrecedes(wanted) { low = middle + 1 } else { high = middle }
    }
    return nil
  }

  /// All names that the files declare, in byte order.
  package static var symbols: [String] { (0..<carillon_symbol_count).map { symbolName($0) } }

  private static var fileCount: Int { carillon_file_count }

  private static func symbolName(_ index: Int) -> String {
    unsafe String(cString: carillon_symbol_at(index).pointee.name)
  }

  private static func name(of index: Int) -> String {
    unsafe String(cString: carillon_file_at(index).pointee.name)
  }

  private static func bytes(of index: Int) -> Bytes {
    let file = unsafe carillon_file_at(index).pointee
    let start = unsafe carillon_descriptor_at(Int(file.offset))
    return unsafe Bytes(UnsafeBufferPointer(start: start, count: Int(file.size)))
  }

  private static func dependencies(of index: Int) -> [Int] {
    let file = unsafe carillon_file_at(index).pointee
    return unsafe (0..<Int(file.dependency_count)).map { unsafe Int(file.dependencies[$0]) }
  }
}
