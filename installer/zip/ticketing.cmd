@echo off
rem The command line of Ticketing.
setlocal DisableDelayedExpansion
set "_for=commands"
if "%~1"=="console" set "_for=window"
if "%~1"=="demo" set "_for=window"
set _options=
if "%_for%"=="window" set _options="@%~dp0lib\console.jvm"
if "%~1"=="monitor" set _options="@%~dp0lib\console.jvm"
call "%~dp0lib\find-java.cmd" %_for%
if not defined _java exit /b 2
"%_java%\bin\java.exe" "@%~dp0lib\ticketing.jvm" %_options% %_javafx% "-Djava.library.path=%~dp0lib" -cp "%~dp0lib\*" io.ticketing.app.boot.Main %*
exit /b %ERRORLEVEL%
