/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "python-run.h"

#include "ns3/device-node.h"
#include "ns3/draw-recorder.h"
#include "ns3/event-impl.h"
#include "ns3/simulation.h"
#include "ns3/simulator.h"

#include <stdexcept>
#include <string>
#include <string_view>
#include <structmember.h>
#include <utility>

namespace ns3
{
namespace iotledger
{

// What programs do all the time: await, sleep and publish. Between two of their steps ns-3 runs so
// much code that none of Python's is in the processor's caches any more. So these three use
// Python's C API, and little of it.
namespace
{

class WakeUp;

/// iotledger._core.Future, from which the Future and the Task of iotledger/_parts/tasks.py
/// derive.
struct Future
{
    PyObject base;
    PyObject* result;    //!< null: it is not done
    PyObject* waiter;    //!< the first task that awaits it; null: none does
    PyObject* others;    //!< a list of further ones, or null
    PyObject* coroutine; //!< of a task that has not ended
    PyObject* awaited;   //!< by that coroutine
    WakeUp* wakeUp;      //!< of a sleep that has not ended
};

constexpr std::array FUTURE_FIELDS{&Future::result,
                                   &Future::waiter,
                                   &Future::others,
                                   &Future::coroutine,
                                   &Future::awaited};

PyTypeObject* g_futureType{nullptr};
PyObject* g_runningTask{nullptr}; //!< not owned

/// What a task has done since it last awaited.
struct
{
    PyObject* sleep{nullptr}; //!< the latest; not owned
    uint64_t calls{0};        //!< of sleep and publish
} g_step;

/// Counts a call. @return whether there are so many that Python has to look for an endless loop,
/// which is too slow to do always
bool
CountCall()
{
    return ++g_step.calls > 1000;
}

Future&
AsFuture(PyObject* object)
{
    return *reinterpret_cast<Future*>(object);
}

py::object
Steal(PyObject* object)
{
    return py::reinterpret_steal<py::object>(object);
}

// A function that returns a PyObject returns a new reference, or null if Python has raised an
// exception.

/// Drops the tasks that have ended, as cancelled ones have, whenever a list of waiters has doubled.
/// @return false if Python has raised an exception
bool
DropEnded(PyObject* waiters)
{
    const auto size = PyList_GET_SIZE(waiters);
    if (size < 8 || (size & (size - 1)) != 0)
    {
        return true;
    }
    py::list waiting;
    for (const auto task : py::handle(waiters))
    {
        if (!AsFuture(task.ptr()).result)
        {
            waiting.append(task);
        }
    }
    return PyList_SetSlice(waiters, 0, size, waiting.ptr()) == 0;
}

/// Runs a task until it awaits a Future. Whatever else it does is up to its method _settle.
PyObject*
Step(PyObject* task, PyObject* /* arguments */ = nullptr)
{
    const auto coroutine = py::reinterpret_borrow<py::object>(AsFuture(task).coroutine);
    if (!coroutine || coroutine.is_none())
    {
        Py_RETURN_NONE;
    }
    PyObject* out = nullptr;
    auto* const outerTask = std::exchange(g_runningTask, task);
    const auto how = PyIter_Send(coroutine.ptr(), Py_None, &out);
    g_runningTask = outerTask;
    g_step = {};
    if (how == PYGEN_ERROR)
    {
        return PyObject_CallMethod(task,
                                   "_settle",
                                   "sO",
                                   "raised",
                                   PythonRun::TakeException().ptr());
    }
    if (how == PYGEN_RETURN || !PyObject_TypeCheck(out, g_futureType))
    {
        return PyObject_CallMethod(task,
                                   "_settle",
                                   "sO",
                                   how == PYGEN_RETURN ? "returned" : "yielded",
                                   Steal(out).ptr());
    }
    Py_XSETREF(AsFuture(task).awaited, out);
    auto& awaited = AsFuture(out);
    if (!awaited.waiter)
    {
        awaited.waiter = Py_NewRef(task);
        Py_RETURN_NONE;
    }
    awaited.others = awaited.others ? awaited.others : PyList_New(0);
    const bool waits =
        awaited.others && DropEnded(awaited.others) && PyList_Append(awaited.others, task) == 0;
    return waits ? Py_NewRef(Py_None) : nullptr;
}

/// Gives a future its result, unless it has one, and runs the tasks that await it.
PyObject*
Finish(PyObject* object, PyObject* result)
{
    auto& future = AsFuture(object);
    if (future.result)
    {
        Py_RETURN_NONE;
    }
    future.result = Py_NewRef(result);
    const auto first = Steal(std::exchange(future.waiter, nullptr));
    const auto others = Steal(std::exchange(future.others, nullptr));
    bool isFine = !first || Steal(Step(first.ptr()));
    for (Py_ssize_t i = 0; isFine && others && i < PyList_GET_SIZE(others.ptr()); ++i)
    {
        isFine = static_cast<bool>(Steal(Step(PyList_GET_ITEM(others.ptr(), i))));
    }
    return isFine ? Py_NewRef(Py_None) : nullptr;
}

PyObject*
FinishByPython(PyObject* future, PyObject* const* arguments, Py_ssize_t count)
{
    return Finish(future, count > 0 ? arguments[0] : Py_None);
}

/// Does the same for the simulator.
void
FinishInRun(const py::object& future, PyObject* result)
{
    if (auto& run = PythonRun::GetCurrent(); run.GetError().is_none())
    {
        run.Take(Finish(future.ptr(), result));
    }
}

/// Ends a sleep. It does not own the future, so that one which nobody keeps is freed at once, at
/// the line that lacks `await`.
class WakeUp : public EventImpl
{
  public:
    WakeUp(PyObject* future, PyObject* participant)
        : m_future(future),
          m_participant(py::reinterpret_borrow<py::object>(participant))
    {
        AsFuture(future).wakeUp = this;
    }

    ~WakeUp() override
    {
        Detach();
    }

    /// The future is being freed.
    void Abandon()
    {
        if (Detach() == g_step.sleep)
        {
            g_step.sleep = nullptr;
            const py::error_scope raised;
            PythonRun::GetCurrent().Take(
                PyObject_CallMethod(m_participant.ptr(), "_drop_sleep", nullptr));
        }
    }

  private:
    void Notify() override
    {
        if (auto* future = Detach())
        {
            FinishInRun(py::reinterpret_borrow<py::object>(future), Py_None);
        }
    }

    PyObject* Detach()
    {
        if (m_future)
        {
            AsFuture(m_future).wakeUp = nullptr;
        }
        return std::exchange(m_future, nullptr);
    }

    PyObject* m_future; //!< null: it is done or gone
    py::object m_participant;
};

PyObject*
ForgetWaiters(PyObject* future, PyObject* /* arguments */)
{
    Py_CLEAR(AsFuture(future).waiter);
    Py_CLEAR(AsFuture(future).others);
    Py_RETURN_NONE;
}

/// Takes a task from the waiters of the future that it awaits. The others keep their order.
PyObject*
StopWaiting(PyObject* task, PyObject* /* arguments */)
{
    const auto awaited = Steal(std::exchange(AsFuture(task).awaited, nullptr));
    if (!awaited || !PyObject_TypeCheck(awaited.ptr(), g_futureType))
    {
        Py_RETURN_NONE;
    }
    auto& future = AsFuture(awaited.ptr());
    if (future.waiter == task)
    {
        Py_CLEAR(future.waiter);
    }
    for (Py_ssize_t i = 0; future.others && i < PyList_GET_SIZE(future.others); ++i)
    {
        if (PyList_GET_ITEM(future.others, i) == task && PySequence_DelItem(future.others, i) < 0)
        {
            return nullptr;
        }
    }
    Py_RETURN_NONE;
}

PyObject*
GetRunningTask(PyObject* /* type */, PyObject* /* arguments */)
{
    return Py_NewRef(g_runningTask ? g_runningTask : Py_None);
}

/// A future is its own iterator: it yields itself until it is done, as those of asyncio do.
PySendResult
Send(PyObject* future, PyObject* /* sent */, PyObject** out)
{
    auto* result = AsFuture(future).result;
    *out = Py_NewRef(result ? result : future);
    return result ? PYGEN_RETURN : PYGEN_NEXT;
}

/// Python calls this in place of Send under a debugger.
PyObject*
Next(PyObject* future)
{
    if (auto* result = AsFuture(future).result)
    {
        if (const auto end = Steal(PyObject_CallOneArg(PyExc_StopIteration, result)))
        {
            PyErr_SetObject(PyExc_StopIteration, end.ptr());
        }
        return nullptr;
    }
    return Py_NewRef(future);
}

PyObject*
NewFuture(PyTypeObject* type, PyObject* /* arguments */, PyObject* /* keywords */)
{
    type->tp_as_async->am_send = &Send; // a class in Python does not inherit it
    return type->tp_alloc(type, 0);
}

int
Traverse(PyObject* future, visitproc visit, void* arg)
{
    for (const auto field : FUTURE_FIELDS)
    {
        Py_VISIT(AsFuture(future).*field);
    }
    Py_VISIT(Py_TYPE(future));
    return 0;
}

int
Clear(PyObject* future)
{
    for (const auto field : FUTURE_FIELDS)
    {
        Py_CLEAR(AsFuture(future).*field);
    }
    return 0;
}

void
Delete(PyObject* future)
{
    auto* type = Py_TYPE(future);
    PyObject_GC_UnTrack(future);
    if (auto* wakeUp = AsFuture(future).wakeUp)
    {
        wakeUp->Abandon();
    }
    Clear(future);
    type->tp_free(future);
    Py_DECREF(type);
}

template <typename Function>
PyCFunction
AsMethod(Function function)
{
    return reinterpret_cast<PyCFunction>(reinterpret_cast<void (*)()>(function));
}

PyObject*
MakeFutureType()
{
    static PyMethodDef methods[]{
        {"_finish",
         AsMethod(&FinishByPython),
         METH_FASTCALL,
         "_finish(self, result: object = None) -> None"},
        {"_step", &Step, METH_NOARGS, "_step(self) -> None"},
        {"_forget_waiters", &ForgetWaiters, METH_NOARGS, "_forget_waiters(self) -> None"},
        {"_stop_waiting", &StopWaiting, METH_NOARGS, "_stop_waiting(self) -> None"},
        {"_get_running", &GetRunningTask, METH_NOARGS | METH_CLASS, "_get_running(cls) -> Any"},
        {}};
    static PyMemberDef members[]{{"_coroutine", T_OBJECT, offsetof(Future, coroutine), 0, nullptr},
                                 {"_awaited", T_OBJECT, offsetof(Future, awaited), 0, nullptr},
                                 {}};
    static const getter isDone = [](PyObject* future, void* /* closure */) {
        return PyBool_FromLong(AsFuture(future).result != nullptr);
    };
    static PyGetSetDef properties[]{{"done",
                                     isDone,
                                     nullptr,
                                     "True once it has completed, so that `await` does not wait.",
                                     nullptr},
                                    {}};
    static PyType_Slot slots[]{{Py_tp_new, reinterpret_cast<void*>(&NewFuture)},
                               {Py_tp_dealloc, reinterpret_cast<void*>(&Delete)},
                               {Py_tp_traverse, reinterpret_cast<void*>(&Traverse)},
                               {Py_tp_clear, reinterpret_cast<void*>(&Clear)},
                               {Py_am_await, reinterpret_cast<void*>(&PyObject_SelfIter)},
                               {Py_tp_iternext, reinterpret_cast<void*>(&Next)},
                               {Py_tp_methods, methods},
                               {Py_tp_members, members},
                               {Py_tp_getset, properties},
                               {}};
    static PyType_Spec spec{"iotledger._core.Future",
                            sizeof(Future),
                            0,
                            Py_TPFLAGS_DEFAULT | Py_TPFLAGS_BASETYPE | Py_TPFLAGS_HAVE_GC,
                            slots};
    return PyType_FromSpec(&spec);
}

/// @return a function for Python that calls @p Callable with its @p COUNT arguments, the last of
/// which is a Future.
template <Py_ssize_t COUNT, typename Callable>
py::object
MakeFunction(Callable callable)
{
    static const auto call =
        [](PyObject* capsule, PyObject* const* arguments, Py_ssize_t count) -> PyObject* {
        try
        {
            if (count != COUNT || !PyObject_TypeCheck(arguments[COUNT - 1], g_futureType))
            {
                throw std::invalid_argument("expected other arguments");
            }
            return PyBool_FromLong(
                (*static_cast<Callable*>(PyCapsule_GetPointer(capsule, nullptr)))(arguments));
        }
        catch (py::error_already_set& error)
        {
            error.restore();
        }
        catch (const std::exception& error)
        {
            PyErr_SetString(PyExc_ValueError, error.what());
        }
        return nullptr;
    };
    static PyMethodDef definition{"call", AsMethod(+call), METH_FASTCALL, nullptr};
    const py::capsule capsule(new Callable(std::move(callable)),
                              [](void* own) { delete static_cast<Callable*>(own); });
    return Steal(PyCFunction_New(&definition, capsule.ptr()));
}

/// @throws py::error_already_set if @p object is null
py::object
Check(PyObject* object)
{
    return object ? Steal(object) : throw py::error_already_set();
}

std::string_view
ViewText(const py::object& text)
{
    Py_ssize_t size = 0;
    const char* bytes = PyUnicode_AsUTF8AndSize(text.ptr(), &size);
    return bytes ? std::string_view(bytes, static_cast<std::size_t>(size))
                 : throw py::error_already_set();
}

} // namespace

py::object
MakeSleep(PythonRun& run, const py::object& toSeconds)
{
    const auto name = Check(PyUnicode_InternFromString("name"));
    return MakeFunction<3>([&run, isOpen = run.Watch(), toSeconds, name](
                               PyObject* const* arguments) {
        const auto seconds = PyFloat_CheckExact(arguments[0])
                                 ? py::reinterpret_borrow<py::object>(arguments[0])
                                 : Check(PyObject_CallOneArg(toSeconds.ptr(), arguments[0]));
        const Time time = PythonRun::ToTime(PyFloat_AsDouble(seconds.ptr()));
        if (auto* simulation = isOpen() ? run.Use() : nullptr)
        {
            const auto node = Check(PyObject_GetAttr(arguments[1], name.ptr()));
            simulation->GetNetwork().draws->AddSleep(std::string(ViewText(node)), time);
            Simulator::Schedule(time, Ptr<EventImpl>(Create<WakeUp>(arguments[2], arguments[1])));
            g_step.sleep = arguments[2];
        }
        return CountCall() || time.IsZero();
    });
}

py::object
MakePublish(DeviceNode& node,
            const py::object& toBytes,
            const py::type& ack,
            const py::tuple& outcomes)
{
    const auto finish = [ack = reinterpret_cast<PyTypeObject*>(ack.ptr()),
                         outcomes = outcomes.ptr()](const py::object& future,
                                                    const Publication& message) {
        const auto result = Steal(ack->tp_alloc(ack, 2));
        PyTuple_SET_ITEM(result.ptr(),
                         0,
                         Py_NewRef(PyTuple_GET_ITEM(outcomes, static_cast<int>(message.outcome))));
        PyTuple_SET_ITEM(result.ptr(), 1, PythonRun::ToPython(message.latency).release().ptr());
        FinishInRun(future, result.ptr());
    };
    return MakeFunction<6>([&node, isOpen = PythonRun::GetCurrent().Watch(), toBytes, finish](
                               PyObject* const* arguments) {
        MqttPublish message{std::string(ViewText(py::reinterpret_borrow<py::object>(arguments[0]))),
                            {}};
        if (PyLong_CheckExact(arguments[1]) || PyFloat_CheckExact(arguments[1]))
        {
            message.payload = SharedBytes(ViewText(Check(PyObject_Str(arguments[1]))));
        }
        else
        {
            message.payload = SharedBytes(std::string_view(
                py::bytes(Check(PyObject_CallOneArg(toBytes.ptr(), arguments[1])))));
        }
        const uint64_t size = PyLong_AsUnsignedLongLong(arguments[2]);
        message.payload = size > message.payload.GetSize()
                              ? message.payload.WithZeros(size - message.payload.GetSize())
                              : message.payload;
        message.qos = static_cast<uint8_t>(PyLong_AsLong(arguments[3]));
        message.retain = PyObject_IsTrue(arguments[4]) > 0;
        if (PyErr_Occurred())
        {
            throw py::error_already_set();
        }
        if (!isOpen())
        {
            return false;
        }
        node.Publish(std::move(message),
                     [finish, future = py::reinterpret_borrow<py::object>(arguments[5])](
                         const Publication& published) { finish(future, published); });
        return CountCall() || !node.IsConnected();
    });
}

void
BindFuture(py::module_& module)
{
    const auto type = Check(MakeFutureType());
    g_futureType = reinterpret_cast<PyTypeObject*>(type.ptr());
    module.attr("Future") = type;
}

} // namespace iotledger
} // namespace ns3
