import Foundation
import TestKit
import Testing

@testable import Control

/// Which files of a module's folder are uploaded.
@Suite struct ModuleFilesTests {
  private let directory: TemporaryDirectory

  init() throws {
    directory = try TemporaryDirectory()
    for path in [
      "a.sh", ".env", ".git/config", ".conf/a", ".conf/.b", "lib/.npmrc", "__pycache__/c",
    ] {
      let file = URL(filePath: directory.path + "/" + path)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data().write(to: file)
    }
  }

  @Test(arguments: [
    ([], ["a.sh"], [".conf/", ".env", ".git/", "lib/.npmrc"]),
    (["./.env", ".conf/"], [".conf/a", ".env", "a.sh"], [".conf/.b", ".git/", "lib/.npmrc"]),
    (
      [".conf/.b", "lib/.npmrc"], [".conf/.b", "a.sh", "lib/.npmrc"], [".conf/a", ".env", ".git/"]
    ),
  ])
  func dotFilesAreNamedUnlessIncluded(_ included: [String], _ packed: [String], _ omitted: [String])
    throws
  {
    let files = try ModuleFiles(in: directory.path, including: included)
    #expect(files.packed.map(\.path) == packed && files.omitted == omitted)
    #expect(omitted.allSatisfy { files.omissionNotice?.contains($0) == true })
  }

  @Test(arguments: [".envv", "../.env", ""])
  func includedPathHasToExist(_ path: String) {
    #expect(throws: Problem.self) { try ModuleFiles(in: directory.path, including: [path]) }
  }
}
