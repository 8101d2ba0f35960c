/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/**
 * @file
 * Errors and warnings with their fields: Code, Diagnostic, and the exception ScenarioError.
 */

#include "python-run.h"

#include "ns3/diagnostic-code.h"
#include "ns3/error-list.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-yaml.h"
#include "ns3/secret-keys.h"

#include <algorithm>
#include <cctype>
#include <pybind11/stl.h>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return a text of the user's, which need not be UTF-8.
py::str
DecodeText(const std::string& text)
{
    return py::bytes(text).attr("decode")("utf-8", "backslashreplace");
}

/// @return the name of a code in Python: INVALID_VALUE for invalid-value.
std::string
GetMemberName(std::string name)
{
    std::transform(name.begin(), name.end(), name.begin(), [](unsigned char letter) {
        return letter == '-' ? '_' : static_cast<char>(std::toupper(letter));
    });
    return name;
}

/// @return the value in the member of Code, so that Python gets that very object, and `is` works.
const DiagnosticCode&
GetMember(const std::string& name)
{
    // pybind11 3 has no py::type::of<T>() for an enumeration.
    const py::type codes = py::type::of(py::cast(DiagnosticCode{}));
    // A stored result may have a warning that is no longer given.
    const py::object member = py::getattr(codes, GetMemberName(name).c_str(), codes.attr("OTHER"));
    return *member.cast<const DiagnosticCode*>();
}

py::dict
PackDiagnostic(const Diagnostic& diagnostic)
{
    py::dict fields;
    fields["code"] = GetCodeName(diagnostic.code);
    fields["file"] = DecodeText(diagnostic.location.file);
    fields["line"] = diagnostic.location.line;
    fields["key"] = DecodeText(diagnostic.key);
    fields["expected"] = DecodeText(diagnostic.expected);
    fields["value"] = diagnostic.value ? py::object(DecodeText(*diagnostic.value)) : py::none();
    fields["reason"] = DecodeText(diagnostic.reason);
    fields["hint"] = DecodeText(diagnostic.hint);
    fields["more"] = diagnostic.more;
    fields["is_secret"] = diagnostic.isSecret;
    return fields;
}

Diagnostic
UnpackDiagnostic(const py::dict& fields)
{
    const auto text = [&fields](const char* name) { return fields[name].cast<std::string>(); };
    return {GetMember(text("code")),
            {text("file"), fields["line"].cast<int>()},
            text("key"),
            text("expected"),
            fields["value"].cast<std::optional<std::string>>(),
            text("reason"),
            text("hint"),
            fields["more"].cast<uint32_t>(),
            fields["is_secret"].cast<bool>()};
}

void
BindCodes(py::module_& module)
{
    py::enum_<DiagnosticCode> codes(module, "Code", "The kind of an error or a warning.");
    for (const auto& described : GetDiagnosticCodes())
    {
        codes.value(GetMemberName(described.name).c_str(), described.code, described.meaning);
    }
    codes.def_property_readonly("label", &GetCodeName, "Its name in JSON, such as unknown-key.");
    module.def(
        "diagnostic_codes",
        [] {
            std::vector<std::pair<std::string, std::string>> rows;
            for (const auto& described : GetDiagnosticCodes())
            {
                rows.emplace_back(described.name, described.meaning);
            }
            return rows;
        },
        "The label and the meaning of each code.");
}

void
BindDiagnostic(py::module_& module)
{
    using Text = const std::string&;
    const auto text = [](std::string Diagnostic::*field) {
        return [field](const Diagnostic& diagnostic) { return DecodeText(diagnostic.*field); };
    };
    py::class_<Diagnostic>(module, "Diagnostic", "An error or a warning; str() makes its line.")
        .def(py::init([](DiagnosticCode code,
                         Text file,
                         int line,
                         Text key,
                         Text expected,
                         const std::optional<std::string>& value,
                         Text reason,
                         Text hint,
                         uint32_t more) {
                 const Ns3Lock lock;
                 return HideSecrets({code, {file, line}, key, expected, value, reason, hint, more});
             }),
             py::arg("code"),
             py::arg("file") = "",
             py::arg("line") = 0,
             py::arg("key") = "",
             py::arg("expected") = "",
             py::arg("value") = py::none(),
             py::arg("reason") = "",
             py::arg("hint") = "",
             py::arg("more") = 0)
        .def_property_readonly(
            "code",
            [](const Diagnostic& diagnostic) -> const DiagnosticCode& {
                return GetMember(GetCodeName(diagnostic.code));
            },
            "Its kind.")
        .def_property_readonly(
            "file",
            [](const Diagnostic& diagnostic) { return DecodeText(diagnostic.location.file); },
            "The file, or what stands for it, such as --set.")
        .def_property_readonly(
            "line",
            [](const Diagnostic& diagnostic) { return diagnostic.location.line; },
            "The line, from 1; 0 if there is none.")
        .def_property_readonly("key", text(&Diagnostic::key), "The dotted key; may be empty.")
        .def_property_readonly("expected",
                               text(&Diagnostic::expected),
                               "What should be there; empty if it has a reason.")
        .def_property_readonly(
            "value",
            [](const Diagnostic& diagnostic) {
                const auto& value = diagnostic.value;
                return value ? std::optional(DecodeText(*value)) : std::nullopt;
            },
            "What is there; None if it is missing or secret.")
        .def_property_readonly("reason",
                               text(&Diagnostic::reason),
                               "What is wrong, if it has no expectation.")
        .def_property_readonly("hint", text(&Diagnostic::hint), "What to do; may be empty.")
        .def_readonly("more", &Diagnostic::more, "How many further places have it.")
        .def_readonly("is_secret", &Diagnostic::isSecret, "Whether its value is withheld.")
        .def_property_readonly(
            "message",
            [](const Diagnostic& diagnostic) { return DecodeText(diagnostic.GetMessage()); },
            "Its line without file, line number and key.")
        .def("to_dict", &PackDiagnostic, "Its fields, for JSON.")
        .def_static("from_dict", &UnpackDiagnostic, py::arg("fields"))
        .def("__str__",
             [](const Diagnostic& diagnostic) { return DecodeText(diagnostic.ToString()); })
        .def("__repr__",
             [](const Diagnostic& diagnostic) {
                 return DecodeText("<" + GetCodeName(diagnostic.code) + ": " +
                                   diagnostic.ToString() + ">");
             })
        .def(
            "__hash__",
            [](const Diagnostic& diagnostic) { return py::hash(py::bytes(diagnostic.ToString())); })
        .def("__eq__",
             [](const Diagnostic& diagnostic, const py::object& other) {
                 return py::isinstance<Diagnostic>(other) && diagnostic == other.cast<Diagnostic>();
             })
        .def(py::pickle(&PackDiagnostic, &UnpackDiagnostic));
}

void
BindPartialScenario(py::module_& module)
{
    py::class_<PartialScenario>(module,
                                "PartialScenario",
                                "What is known of a scenario despite its errors.")
        .def_readonly("is_complete", &PartialScenario::isComplete)
        .def_property_readonly("diagnostics",
                               [](const PartialScenario& partial) { return partial.warnings; })
        .def(
            "has",
            [](const PartialScenario& partial, const std::string& section) {
                return partial.keys.FindPath(section) != nullptr;
            },
            py::arg("section"))
        .def("to_yaml", [](const PartialScenario& partial) { return WriteYamlBlock(partial.keys); })
        .def(
            "place",
            [](const PartialScenario& partial, const std::string& key) {
                const auto location = GetField(partial.keys, key).location;
                return std::pair(location.file, location.line);
            },
            py::arg("key"))
        .def_property_readonly("own_parts", [](const PartialScenario& partial) {
            std::vector<OwnPartUse> uses;
            uses.reserve(partial.ownParts.size());
            for (const auto& [name, use] : partial.ownParts)
            {
                uses.push_back(use);
            }
            return PackOwnParts(uses);
        });
}

} // namespace

std::vector<PackedOwnPart>
PackOwnParts(const std::vector<OwnPartUse>& uses)
{
    std::vector<PackedOwnPart> rows;
    rows.reserve(uses.size());
    for (const auto& use : uses)
    {
        rows.emplace_back(use.kind,
                          use.name,
                          use.key,
                          std::pair(use.location.file, use.location.line),
                          PythonRun::ToPython(use.parameters));
    }
    return rows;
}

void
BindDiagnostics(py::module_& module)
{
    BindCodes(module);
    BindDiagnostic(module);
    BindPartialScenario(module);
    static const py::handle type =
        py::object(py::module_::import("iotledger._base.scenario_error").attr("ScenarioError"))
            .release();
    type.attr("_of_reason") = py::cpp_function([](const py::str& reason) {
        const auto core = py::module_::import("iotledger._core");
        return core.attr("Diagnostic")(core.attr("Code").attr("INVALID_VALUE"),
                                       py::arg("reason") = reason);
    });
    module.attr("ScenarioError") = type;
    py::register_exception_translator([](std::exception_ptr thrown) {
        try
        {
            std::rethrow_exception(std::move(thrown));
        }
        catch (const ScenarioError& error)
        {
            const auto exception =
                type(*py::cast(error.GetDiagnostics(), py::return_value_policy::copy));
            if (const auto* invalid = dynamic_cast<const InvalidScenario*>(&error))
            {
                exception.attr("partial") = PartialScenario(invalid->GetPartial());
            }
            PyErr_SetObject(type.ptr(), exception.ptr());
        }
    });
}

} // namespace iotledger
} // namespace ns3
