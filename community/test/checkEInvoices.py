"""Takes the e-invoice out of each PDF named on the command line, and prints as JSON the rules of
the Factur-X schema and of the EN 16931 Schematron that it breaks."""
import json
import sys
from pathlib import Path

import facturx
from lxml import etree
from saxonche import PySaxonProcessor

RULES = Path(facturx.__file__).parent / "xsd_and_schematron" / "facturx-en16931"
SVRL = "{http://purl.oclc.org/dsdl/svrl}"

schema = etree.XMLSchema(file=str(RULES / "Factur-X_EN16931.xsd"))
saxon = PySaxonProcessor(license=False)
schematron = saxon.new_xslt30_processor().compile_stylesheet(
    stylesheet_file=str(RULES / "FACTUR-X_EN16931.xslt")
)


def list_faults(path):
    _, xml = facturx.get_xml_from_pdf(path.read_bytes(), check_xsd=False, check_schematron=False)
    schema.validate(etree.fromstring(xml))
    node = saxon.parse_xml(xml_text=xml.decode(), encoding="utf-8")
    report = etree.fromstring(schematron.transform_to_string(xdm_node=node).encode())
    broken = report.iter(f"{SVRL}failed-assert", f"{SVRL}successful-report")
    return [error.message for error in schema.error_log] + [
        " ".join("".join(rule.itertext()).split()) for rule in broken
    ]


print(json.dumps({Path(name).stem: list_faults(Path(name)) for name in sys.argv[1:]}))
