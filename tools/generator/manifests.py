"""Renders the plain manifests in cluster/kubernetes from the Helm chart."""

import glob
import re
import subprocess

CHART = "cluster/helm/carillon"
FOLDER = "cluster/kubernetes"
HEADER = f"# Generated from {CHART} by tools/generate. Edit only your own copy.\n"

# The selectors of existing installations have no instance, and cannot be changed. Helm's other
# labels would be wrong here, and kustomization.yaml sets the namespace.
HELM_ONLY = re.compile(
    r"^(?: +(?:app\.kubernetes\.io/(?:instance|version|managed-by)|helm\.sh/chart)|  namespace): .*\n",
    re.MULTILINE,
)


class HelmMissing(Exception):
    pass


def helm() -> str:
    """Returns the path of the pinned Helm, because other versions format their output differently."""
    command = ["cluster/package/conda-forge", "cluster/helm/helm.txt"]
    try:
        done = subprocess.run(command, capture_output=True, text=True)
    except OSError as error:
        raise HelmMissing(str(error)) from None
    if done.returncode != 0:
        raise HelmMissing(done.stderr.strip())
    return f"{done.stdout.strip()}/kubernetes-helm/bin/helm"


def render(program: str, *options: str) -> dict[str, str]:
    """Maps the name of each template to its manifests."""
    command = [program, "template", "carillon", CHART, "--namespace", "carillon"]
    command += ["--values", "cluster/helm/plain-values.yaml", *options]
    text = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
    text = HELM_ONLY.sub("", text).replace('"carillon:untagged"', "carillon")
    text = re.sub(r'(?m)(?<=: )"(carillon[-a-z0-9]*)"$', r"\1", text)
    text = re.sub(r"(?m) +$", "", text)
    parts = re.split(r"(?m)^---\n# Source: carillon/templates/(.*)\n", text)[1:]
    files: dict[str, list[str]] = {}
    for name, document in zip(parts[::2], parts[1::2]):
        files.setdefault(name, []).append(document.strip() + "\n")
    return {name: HEADER + "---\n".join(documents) for name, documents in files.items()}


def outputs() -> dict[str, str]:
    program = helm()
    files = {f"{FOLDER}/{name}": text for name, text in render(program).items()}
    for task in ("restore", "recover"):
        rendered = render(program, "--set", f"{task}.enabled=true")
        files[f"{FOLDER}/recovery/{task}.yaml"] = rendered["recovery.yaml"]
    return files


def present() -> dict[str, str]:
    found = {}
    for path in glob.glob(f"{FOLDER}/*.yaml") + glob.glob(f"{FOLDER}/recovery/*.yaml"):
        with open(path) as source:
            text = source.read()
        # Files without the header belong to the user, such as patches for Kustomize.
        if text.startswith(HEADER):
            found[path] = text
    return found
