@echo off
rem Sets _java to the home of a Java 25 or newer, or explains how to install one. Sets _options to the JVM options for %_command%.
set "_java="
set "_lib=%~dp0"
set "_window="
if "%_command%"=="console" set _window=1
if "%_command%"=="demo" set _window=1
set _comparison=geq
call :try "%~dp0..\runtime"
if defined _java goto options
set "_home=%JAVA_HOME%\."
if defined JAVA_HOME call :try "%_home:"=%"
for %%j in (java.exe) do set "_on_path=%%~$PATH:j"
rem Java 25 is the version that we test.
call :search equ
call :search geq
if defined _java goto options
echo ticketing: no suitable Java 25 or newer was found in JAVA_HOME, on the PATH or in Program Files. Install one:>&2
echo   winget install EclipseAdoptium.Temurin.25.JRE --architecture x64 >&2
echo Or download it from https://adoptium.net. Then start Ticketing again. The console needs the x64 build even on ARM.>&2
exit /b 2

:search
set _comparison=%1
if defined _on_path call :try "%_on_path%\..\.."
call :each "%ProgramFiles%" vendor
call :each "%LOCALAPPDATA%\Programs" vendor
call :vendor "%USERPROFILE%\.jdks"
exit /b 0

:options
set "_options="
set "_applies="
for /f "usebackq eol=# tokens=1,*" %%a in ("%_lib%jvm-options") do call :line "%%a" "%%b"
exit /b 0

rem Reads a line of the table: either an option, or the name of a section and its commands.
:line
set "_word=%~1"
if "%_word:~0,1%"=="[" goto section
if defined _applies if "%_word:~0,1%"=="-" set _options=%_options% %1
exit /b 0

:section
set "_applies="
if %1=="[all]" set _applies=1
if %1=="[javafx]" if defined _javafx set _applies=1
if %1=="[newer-java]" if not "%_version:~1,2%"=="25" set _applies=1
for %%c in (%~2) do if "%%c"=="%_command%" set _applies=1
exit /b 0

:vendor
call :each %1 try
exit /b 0

rem Calls the label of the second argument with each folder in the first.
:each
if defined _java exit /b 0
if not exist %1 exit /b 0
pushd %1 2>nul
if errorlevel 1 exit /b 0
for /d %%f in (*) do call :%2 "%~1\%%f"
popd
exit /b 0

:try
if defined _java exit /b 0
if not exist "%~f1\bin\java.exe" exit /b 0
if not exist "%~f1\release" exit /b 0
rem The values in the release file are in quotes.
set _version="none"
set _processor="none"
set _modules="none"
for /f "usebackq tokens=1,2 delims==" %%a in ("%~f1\release") do (
  if "%%a"=="JAVA_VERSION" set _version=%%b
  if "%%a"=="OS_ARCH" set _processor=%%b
  if "%%a"=="MODULES" set _modules=%%b
)
set _javafx=
rem Only a short piece of the list is compared, because Wine has room for just 260 characters in a condition.
set "_modules=%_modules:"=% javafx.none"
set "_modules=%_modules:*javafx.=%"
if not "%_modules:~0,4%"=="none" set _javafx=1
if exist "%~f1\lib\javafx.properties" set _javafx=1
rem JavaFX is not published for Windows on ARM, so a Java for ARM can open a window only if it includes JavaFX.
if defined _window if %_processor%=="aarch64" if not defined _javafx exit /b 0
for /f "delims=.-" %%v in (%_version%) do if not "%%v"=="none" if %%v %_comparison% 25 set "_java=%~f1"
exit /b 0
