"""Builds the manual's site with Zensical. tools/manual runs this script."""

import hashlib
import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent

Navigation = list[dict[str, "str | Navigation"]]


def navigation(index: str) -> Navigation:
    """Turns the index's headings into sections, and the rows of its tables into their pages."""
    levels: list[Navigation] = [[{"Contents": "README.md"}]]
    for line in index.splitlines():
        if heading := re.match(r"#(#+) (.+)", line):
            del levels[len(heading[1]) :]
            section: Navigation = []
            levels[-1].append({heading[2]: section})
            levels.append(section)
        elif row := re.match(r"\| \[(.+?)\]\((\S+\.md)\)", line):
            levels[-1].append({row[1]: row[2]})
    return levels[0]


def stage(project: Path) -> None:
    """Copies the pages for users and the configuration into an empty directory."""
    docs = project / "docs"
    shutil.copytree(ROOT / "docs", docs, ignore=shutil.ignore_patterns("internals"))
    index = (docs / "README.md").read_text("utf-8").partition("\n## Internals\n")[0]
    (docs / "README.md").write_text(index, "utf-8")
    # The changelog's long sections outrank the guides, and Zensical cannot lower a page's rank.
    changelog = docs / "operate/changelog.md"
    front_matter = "---\nsearch:\n  exclude: true\n---\n\n"
    changelog.write_text(front_matter + changelog.read_text("utf-8"), "utf-8")
    (docs / "assets").mkdir()
    shutil.copy(ROOT / "Sources/4-Runtime/Console/Assets/icon.svg", docs / "assets/carillon.svg")
    for name in "site.css", "site.js":
        shutil.copy(HERE / name, docs / "assets")
    settings = (HERE / "mkdocs.yml").read_text("utf-8")
    (project / "mkdocs.yml").write_text(f"{settings}nav: {json.dumps(navigation(index))}\n")


def move_scripts_to_files(page: Path, site: Path) -> None:
    """The console serves the site from its own origin, where it forbids inline scripts."""

    def moved(script: re.Match[str]) -> str:
        source = script[1].encode()
        name = f"assets/inline-{hashlib.sha256(source).hexdigest()[:12]}.js"
        (site / name).write_bytes(source)
        upwards = "../" * len(page.parent.relative_to(site).parts)
        return f'<script src="{upwards}{name}"></script>'

    page.write_text(re.sub(r"(?s)<script>(.*?)</script>", moved, page.read_text("utf-8")), "utf-8")


def synonyms() -> list[list[list[str]]]:
    """Returns each line of synonyms.txt as the phrases that are typed and the phrases that are meant."""
    lines = re.findall(r"(?m)^[^#\n].*", (HERE / "synonyms.txt").read_text("utf-8"))
    rules = [[side.split(", ") for side in line.split(" => ")] for line in lines]
    manual = " ".join(page.read_text("utf-8") for page in (ROOT / "docs").rglob("*.md")).lower()
    for line, rule in zip(lines, rules):
        if len(rule) != 2:
            sys.exit(f"tools/manual: invalid line '{line}' in synonyms.txt: use TYPED => MEANT")
        for phrase in rule[1]:
            if phrase not in manual:
                sys.exit(f"tools/manual: the manual lacks '{phrase}': update it in synonyms.txt")
    return rules


def replace_search_worker(site: Path) -> None:
    index = (ROOT / "docs/README.md").read_text("utf-8")
    rows = re.findall(r"(?m)^\| \[.+?\]\((\S+)\.md\) \| (.+) \|$", index)
    summaries = {f"{path}.html": text for path, text in rows if (site / f"{path}.html").exists()}
    vocabulary = json.dumps({"synonyms": synonyms(), "summaries": summaries})
    source = "".join((HERE / name).read_text("utf-8") for name in ("search.js", "search-worker.js"))
    source += f"const vocabulary = {vocabulary};\n"
    # The name changes with the contents, so that no browser keeps an old worker.
    (worker,) = site.glob("assets/javascripts/workers/search.*.js")
    name = f"search.{hashlib.sha256(source.encode()).hexdigest()[:12]}.js"
    worker.unlink()
    worker.with_name(name).write_text(source, "utf-8")
    for page in site.rglob("*.html"):
        page.write_text(page.read_text("utf-8").replace(worker.name, name), "utf-8")
    for_files = f"const searchWorkerSource = {json.dumps(source)};\n"
    (site / "assets/iframe-worker.js").write_text((HERE / "file-worker.js").read_text() + for_files)


def build(out: Path) -> None:
    with tempfile.TemporaryDirectory() as directory:
        project = Path(directory)
        stage(project)
        command = [sys.executable, "-m", "zensical", "build", "--strict"]
        result = subprocess.run(command, cwd=project, capture_output=True, text=True, check=False)
        if result.returncode != 0:
            sys.exit(f"{result.stdout}{result.stderr}tools/manual: Zensical failed; see above")
        site = project / "site"
        for page in site.rglob("*.html"):
            move_scripts_to_files(page, site)
        replace_search_worker(site)
        shutil.rmtree(out, ignore_errors=True)
        shutil.copytree(site, out)


if __name__ == "__main__":
    build(Path(sys.argv[1]))
